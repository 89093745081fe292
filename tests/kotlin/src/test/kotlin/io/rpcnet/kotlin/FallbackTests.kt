package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcCallLocal
import io.rpcnet.RpcContext
import io.rpcnet.client.RpcClientFactory
import io.rpcnet.client.RpcFallback
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension
import org.springframework.boot.autoconfigure.EnableAutoConfiguration

/** Tests for the fallbacks of suspend functions and flows. */
class FallbackTests {

	@RegisterExtension
	private val nodes = NodesExtension.withFixedMembership().properties("rpcnet.client.wait-for-worker=1ms")

	@Test
	fun callsWithoutAServiceFallBack(): Unit = runBlocking {
		val stock = nodes.start(Caller::class.java).getBean(RpcClientFactory::class.java).create(Stock::class.java)
		assertThat(stock.count("tea")).isEqualTo(3)
		assertThat(stock.watch().toList()).containsExactly(1, 2)
		assertThat(stock.history().toList()).containsExactly(4)
	}

	@Test
	fun fallbackKeepsTheTenantAfterEachSuspension(): Unit = runBlocking {
		val node = nodes.start(TenantCaller::class.java)
		node.getBean(TenantCaller::class.java).set("acme")
		val tenants = node.getBean(RpcClientFactory::class.java).create(Tenants::class.java)
		assertThat(tenants.seen()).containsExactly("acme", "acme", "acme")
	}

	interface Tenants {

		suspend fun seen(): List<String?>

	}

	@EnableAutoConfiguration
	class TenantCaller : RpcFallback<Tenants>, RpcCallLocal<String> {

		private val tenant = ThreadLocal<String?>()

		override fun create(cause: Throwable) = object : Tenants {

			override suspend fun seen() = List(3) { tenant.get().also { delay(1) } }

		}

		override fun get(): String? = tenant.get()

		override fun set(value: String?) = tenant.set(value)

		override fun send(value: String, call: RpcContext.Builder) = Unit

		override fun receive(call: RpcContext): String? = null

	}

	// tag::contract[]
	interface Stock {

		suspend fun count(article: String): Int

		fun watch(): Flow<Int>

		suspend fun history(): Flow<Int>

	}
	// end::contract[]

	@EnableAutoConfiguration
	class Caller : RpcFallback<Stock> {

		override fun create(cause: Throwable) = object : Stock {

			override suspend fun count(article: String) = article.length.also { yield() }

			override fun watch() = flowOf(1, 2)

			override suspend fun history() = flowOf(4)

		}

	}

}
