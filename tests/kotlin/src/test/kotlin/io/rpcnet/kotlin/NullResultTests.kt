package io.rpcnet.kotlin

import io.rpcnet.RpcContract
import io.rpcnet.RpcException
import io.rpcnet.RpcService
import io.rpcnet.RpcStatus
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import reactor.core.publisher.Mono

/** Tests a service that returns null where the caller's copy of the contract forbids it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NullResultTests {

	private val applications = Applications("test.Levels", LevelService::class.java)

	private val strict = applications.client(StrictLevels::class.java)

	@AfterAll
	fun close() = applications.close()

	@Test
	fun nullIsNeitherZeroNorAString() {
		assertFails { strict.count() }
		assertFails { runBlocking { strict.name() } }
	}

	@Test
	fun nullIsNoElement() {
		assertFails { strict.all() }
		assertFails { runBlocking { strict.batches().toList() } }
	}

	@Test
	fun nullIsNoElementOfAnItemThatACallerSends() {
		assertThat(runBlocking { strict.sum(flowOf(listOf(1, 2))) }).isEqualTo(3)
		assertThatExceptionOfType(RpcException::class.java).isThrownBy { runBlocking { strict.sum(flowOf(listOf(1, null))) } }
			.withMessageContaining("must not contain null")
			.returns(RpcStatus.INVALID_ARGUMENT) { it.status() }
	}

	@Test
	fun nullableTypesAndEmptyPublishersAcceptNull() {
		val levels = applications.client(Levels::class.java)
		assertThat(levels.count()).isNull()
		assertThat(levels.all()).containsExactly(1, null)
		assertThat(strict.latest().block()).isNull()
	}

	private fun assertFails(call: () -> Any) {
		assertThatExceptionOfType(RpcException::class.java).isThrownBy { call() }
			.withMessageContaining("declare that type with '?'")
			.returns(RpcStatus.INTERNAL) { it.status() }
	}

	@RpcContract(name = "test.Levels")
	interface Levels {

		fun count(): Int?

		suspend fun name(): String?

		fun all(): List<Int?>

		fun batches(): Flow<List<String?>>

		suspend fun sum(batches: Flow<List<Int>>): Int

		fun latest(): Mono<String>

	}

	@RpcContract(name = "test.Levels")
	interface StrictLevels {

		fun count(): Int

		suspend fun name(): String

		fun all(): List<Int>

		fun batches(): Flow<List<String>>

		suspend fun sum(batches: Flow<List<Int?>>): Int

		fun latest(): Mono<String>

	}

	@RpcService
	class LevelService : Levels {

		override fun count(): Int? = null

		override suspend fun name(): String? = null

		override fun all() = listOf(1, null)

		override fun batches() = flowOf(listOf<String?>(null))

		override suspend fun sum(batches: Flow<List<Int>>) = batches.toList().flatten().sum()

		override fun latest() = Mono.empty<String>()

	}

}
