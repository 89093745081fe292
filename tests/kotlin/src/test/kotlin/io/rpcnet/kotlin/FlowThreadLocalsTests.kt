package io.rpcnet.kotlin

import io.micrometer.context.ContextRegistry
import io.micrometer.context.ThreadLocalAccessor
import io.rpcnet.RpcService
import io.rpcnet.Timeouts
import io.rpcnet.service.RpcServerInterceptor
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.reactor.asCoroutineContext
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import reactor.util.context.Context
import java.util.concurrent.ConcurrentHashMap

private const val KEY = "tenant"

/** Tests that a flow that suspends leaves no thread-locals on its threads. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FlowThreadLocalsTests {

	private val applications = Applications("Numbers", NumbersService::class.java, Interceptors::class.java)

	private val remote = applications.client(Numbers::class.java)

	private val scopes = OpenScopes()

	@BeforeEach
	fun register() {
		scopes.byThread.clear()
		ContextRegistry.getInstance().registerThreadLocalAccessor(scopes)
	}

	@AfterEach
	fun unregister() {
		ContextRegistry.getInstance().removeThreadLocalAccessor(KEY)
	}

	@AfterAll
	fun close() = applications.close()

	@Test
	fun resultOfAHandlerRestoresThreadLocals() {
		assertThat(runBlocking { remote.produce().toList() }).containsExactly(1, 2)
		awaitClosedScopes()
	}

	@Test
	fun argumentOfAClientRestoresThreadLocals() {
		val context = Context.of(KEY, "acme").asCoroutineContext()
		assertThat(runBlocking(context) { remote.sum(NumbersService().produce()) }).isEqualTo(3)
		awaitClosedScopes()
	}

	private fun awaitClosedScopes() =
		await().atMost(Timeouts.SOON).untilAsserted { assertThat(scopes.byThread.values).containsOnly(0) }

	interface Numbers {

		fun produce(): Flow<Int>

		suspend fun sum(numbers: Flow<Int>): Int

	}

	@RpcService
	class NumbersService : Numbers {

		override fun produce() = flow {
			emit(1)
			// Resumes on another thread
			delay(1)
			emit(2)
		}

		override suspend fun sum(numbers: Flow<Int>) = numbers.toList().sum()

	}

	@Configuration(proxyBeanMethods = false)
	class Interceptors {

		@Bean
		fun tenant() = RpcServerInterceptor { _, chain -> chain.proceed().contextWrite { it.put(KEY, "acme") } }

	}

	/** Counts on each thread how often a value was set but not restored. */
	class OpenScopes : ThreadLocalAccessor<String> {

		val byThread = ConcurrentHashMap<Thread, Int>()

		override fun key() = KEY

		override fun getValue(): String? = null

		override fun setValue(value: String) = add(1)

		override fun setValue() = add(1)

		override fun restore() = add(-1)

		private fun add(change: Int) {
			byThread.merge(Thread.currentThread(), change, Int::plus)
		}

	}

}
