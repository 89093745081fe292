package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.client.RpcClientFactory
import io.rpcnet.client.RpcFallback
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
