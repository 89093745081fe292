package io.rpcnet.kotlin

import io.micrometer.context.ContextRegistry
import io.rpcnet.RpcService
import io.rpcnet.Timeouts
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.suspendCancellableCoroutine
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.BeforeAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.slf4j.MDC
import java.util.concurrent.LinkedBlockingQueue
import java.util.concurrent.TimeUnit
import kotlin.coroutines.Continuation
import kotlin.coroutines.resume

private val tenant = ThreadLocal<String>()

private val suspended = LinkedBlockingQueue<Continuation<Unit>>()

/** Tests that a coroutine does not see the thread-locals of the call that resumes it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ResumedCoroutineTests {

	private val applications = Applications("Sale", SaleService::class.java)

	private val remote = applications.client(Sale::class.java)

	@BeforeAll
	fun register() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant)
	}

	@AfterAll
	fun close() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant")
		applications.close()
	}

	@Test
	fun suspendFunctionSeesOnlyItsOwnValues() = assertIsolated { remote.await() }

	@Test
	fun flowSeesOnlyItsOwnValues() = assertIsolated { remote.follow().single() }

	private fun assertIsolated(wait: suspend () -> String): Unit = runBlocking {
		val waiting = async(Dispatchers.IO) { wait() }
		assertThat(remote.begin()).isEqualTo("other other")
		assertThat(waiting.await()).isEqualTo("null null")
	}

	interface Sale {

		suspend fun await(): String

		fun follow(): Flow<String>

		fun begin(): String

	}

	@RpcService
	class SaleService : Sale {

		override suspend fun await(): String {
			suspendCancellableCoroutine { suspended.add(it) }
			return seen()
		}

		override fun follow() = flow { emit(await()) }

		override fun begin(): String {
			tenant.set("other")
			MDC.put("tenant", "other")
			suspended.poll(Timeouts.SOON.seconds, TimeUnit.SECONDS)!!.resume(Unit)
			return seen()
		}

		private fun seen() = "${tenant.get()} ${MDC.get("tenant")}"

	}

}
