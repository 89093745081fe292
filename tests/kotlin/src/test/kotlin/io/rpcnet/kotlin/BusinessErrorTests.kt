package io.rpcnet.kotlin

import io.rpcnet.RpcContract
import io.rpcnet.RpcError
import io.rpcnet.RpcService
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.junit.jupiter.api.assertThrows

/** Tests for business errors that are Kotlin classes, and are declared with `@Throws`. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BusinessErrorTests {

	private val applications = Applications("test.Store", StoreService::class.java)

	private val store = applications.client(Store::class.java)

	@AfterAll
	fun close() = applications.close()

	@Test
	fun suspendFunctionThrowsTheDeclaredException() = assertSoldOut { store.take("tea") }

	@Test
	fun flowFailsWithTheDeclaredException() = assertSoldOut { store.watch("tea").toList() }

	private fun assertSoldOut(call: suspend () -> Any) {
		val thrown = assertThrows<SoldOutException> { runBlocking { call() } }
		assertThat(listOf(thrown.message, thrown.item, thrown.isSeasonal, thrown.left))
			.containsExactly("No tea", "tea", true, 2)
	}

	@RpcError(type = "shop/sold-out")
	class SoldOutException(val item: String, val isSeasonal: Boolean, val left: Int = 0) : Exception("No $item")

	@RpcContract(name = "test.Store")
	interface Store {

		@Throws(SoldOutException::class)
		suspend fun take(item: String): Int

		@Throws(SoldOutException::class)
		fun watch(item: String): Flow<Int>

	}

	@RpcService
	class StoreService : Store {

		override suspend fun take(item: String): Int = throw SoldOutException(item, true, 2)

		override fun watch(item: String) = flow { emit(take(item)) }

	}

}
