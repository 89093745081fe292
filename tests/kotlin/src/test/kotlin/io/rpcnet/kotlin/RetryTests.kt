package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcCallLocal
import io.rpcnet.RpcContext
import io.rpcnet.RpcContract
import io.rpcnet.RpcException
import io.rpcnet.RpcService
import io.rpcnet.RpcStatus
import io.rpcnet.client.ImportRpcClients
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.aopalliance.intercept.MethodInterceptor
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.junit.jupiter.api.extension.RegisterExtension
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor
import org.springframework.beans.factory.config.BeanDefinition
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Role
import org.springframework.resilience.annotation.EnableResilientMethods
import org.springframework.resilience.annotation.Retryable
import reactor.core.publisher.Mono

/** Tests for advice that retries suspend functions and flows. */
class RetryTests {

	@RegisterExtension
	private val nodes =
		NodesExtension.withGossip().properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m")

	@Test
	fun retriesKeepTheTenant(): Unit = runBlocking {
		val node = nodes.start(Caller::class.java, NodesExtension.seed(nodes.start(Service::class.java)))
		val tenants = node.getBean(Tenants::class.java)
		node.getBean(Caller::class.java).set("acme")
		assertThat(tenants.current()).isEqualTo("acme in attempt 2")
		assertThat(tenants.watch().toList()).containsExactly("acme in attempt 4")
	}

	@Test
	@ExtendWith(OutputCaptureExtension::class)
	fun retryableSuspendFunctionIsReported(output: CapturedOutput): Unit = runBlocking {
		val node = nodes.start(Unretried::class.java, NodesExtension.seed(nodes.start(Service::class.java)))
		val failure = runCatching { node.getBean(RetryableTenants::class.java).current() }.exceptionOrNull()
		assertThat(failure).hasMessageContaining("The database restarts")
		assertThat(output.all).contains("@Retryable has no effect on calls to [Tenants.current],")
	}

	@RpcContract(name = "Tenants")
	interface RetryableTenants {

		@Retryable(delay = 1)
		suspend fun current(): String

		@Retryable(delay = 1)
		fun watch(): Flow<String>

	}

	@EnableAutoConfiguration
	@EnableResilientMethods
	@ImportRpcClients(types = [RetryableTenants::class])
	class Unretried

	interface Tenants {

		suspend fun current(): String

		@Retryable(delay = 1)
		fun watch(): Flow<String>

	}

	@RpcService
	@EnableAutoConfiguration
	class Service : Tenants {

		private val attempts = AtomicInteger()

		override suspend fun current() = respond()

		override fun watch() = flowOf(respond())

		private fun respond(): String {
			val attempt = attempts.incrementAndGet()
			if (attempt % 2 == 1) {
				throw RpcException(RpcStatus.ABORTED, "The database restarts.")
			}
			return "${RpcContext.current()?.metadata()?.get("text/x.tenant")} in attempt $attempt"
		}

	}

	@EnableAutoConfiguration
	@EnableResilientMethods
	@ImportRpcClients(types = [Tenants::class])
	class Caller : RpcCallLocal<String> {

		private val tenant = ThreadLocal<String?>()

		// Spring's @Retryable does not retry suspend functions
		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		fun retry() = NameMatchMethodPointcutAdvisor(MethodInterceptor { (it.proceed() as Mono<*>).retry(1) })
			.apply { setMappedName("current") }

		override fun get(): String? = tenant.get()

		override fun set(value: String?) = tenant.set(value)

		override fun send(value: String, call: RpcContext.Builder) {
			call.metadata("text/x.tenant", value)
		}

		override fun receive(call: RpcContext): String? = null

	}

}
