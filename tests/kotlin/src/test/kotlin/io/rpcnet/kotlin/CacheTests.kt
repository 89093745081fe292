package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcContext
import io.rpcnet.RpcException
import io.rpcnet.RpcService
import io.rpcnet.RpcStatus
import io.rpcnet.client.RpcClient
import io.rpcnet.client.RpcFallback
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.reactor.asCoroutineContext
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.cache.annotation.CachePut
import org.springframework.cache.annotation.Cacheable
import org.springframework.cache.annotation.EnableCaching
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.context.annotation.Import
import reactor.util.context.Context

/** Tests for cache annotations on suspend functions and flows. */
class CacheTests {

	@RegisterExtension
	private val nodes =
		NodesExtension.withGossip().properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m")

	@Test
	fun onlyResultsOfTheServiceWithoutTagsAreCached(): Unit = runBlocking {
		val service = nodes.start(Service::class.java, "--rpcnet.node.tags.zone=a")
		val caller = nodes.start(Caller::class.java, NodesExtension.seed(service)).getBean(Caller::class.java)
		val (plain, tagged) = caller.plain to caller.tagged
		assertThat(listOf(plain.get("tea"), plain.getSync("milk"))).containsOnly(FALLBACK)
		assertThat(listOf(plain.get("tea"), plain.get("tea"), tagged.get("tea"))).containsExactly(3, 3, 4)
		assertThat(listOf(plain.getSync("milk"), plain.getSync("milk"), tagged.getSync("milk"))).containsExactly(5, 5, 6)
		val zone = RpcContext.ofTags(mapOf("zone" to "a")).putInto(Context.empty()).asCoroutineContext()
		assertThat(withContext(zone) { plain.get("tea") }).isEqualTo(7)
		assertThat(listOf(tagged.put("tea"), plain.get("tea"))).containsExactly(8, 9)
		assertThat(listOf(tagged.watch("tea").single(), plain.get("tea"))).containsExactly(10, 11)
	}

	interface Counts {

		@Cacheable("counts")
		suspend fun get(id: String): Int

		@Cacheable("counts", sync = true)
		suspend fun getSync(id: String): Int

		@CachePut("counts")
		suspend fun put(id: String): Int

		@CachePut("counts")
		fun watch(id: String): Flow<Int>

	}

	open class Responses(private val next: () -> Int) : Counts {

		override suspend fun get(id: String) = next()

		override suspend fun getSync(id: String) = next()

		override suspend fun put(id: String) = next()

		override fun watch(id: String) = flowOf(next())

	}

	@RpcService
	@EnableAutoConfiguration
	class Service(calls: AtomicInteger = AtomicInteger()) : Responses({
		calls.incrementAndGet().takeIf { it > 2 } ?: throw RpcException(RpcStatus.ABORTED, "The database restarts.")
	})

	class Fallback : RpcFallback<Counts> {

		override fun create(cause: Throwable) = Responses { FALLBACK }

	}

	@EnableCaching
	@EnableAutoConfiguration
	@Import(ConcurrentMapCacheManager::class, Fallback::class)
	class Caller(@param:RpcClient val plain: Counts, @param:RpcClient(tags = ["zone=a"]) val tagged: Counts)

	private companion object {

		const val FALLBACK = -1

	}

}
