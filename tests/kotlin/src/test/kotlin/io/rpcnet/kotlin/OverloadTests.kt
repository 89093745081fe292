package io.rpcnet.kotlin

import io.rpcnet.RpcContract
import io.rpcnet.RpcMethod
import io.rpcnet.RpcService
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatRuntimeException
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.BeforeAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance

/** Tests for overloaded and overridden functions, for which the compiler generates further methods. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OverloadTests {

	private lateinit var applications: Applications

	private val texts by lazy { applications.client(Texts::class.java) }

	@BeforeAll
	fun start() {
		applications = Applications("test.Texts", TextService::class.java)
	}

	@AfterAll
	fun close() = applications.close()

	@Test
	fun defaultValuesDoNotRedirectACallToAnotherOverload() {
		assertThat(runBlocking { listOf(texts.send(7), texts.send("7", 2)) }).containsExactly("any", "phone")
	}

	@Test
	fun genericParentReachesTheRedeclaredFunction() {
		val parent: Archive<Long> = texts
		assertThat(listOf(parent.find(), parent.find(7))).containsExactly("all", "text 7")
	}

	@Test
	fun onlyAnOverriddenDefaultFunctionPreventsStartup() {
		assertThatRuntimeException().isThrownBy { Applications("test.Texts", OverridingService::class.java) }
			.havingRootCause()
			.withMessageContaining("default methods [overridden] of")
	}

	interface Archive<K> {

		fun find(): String

		fun find(key: K): String

	}

	@RpcContract(name = "test.Texts")
	interface Texts : Archive<Long> {

		suspend fun send(receiver: Any, times: Int = 1): String

		@RpcMethod(name = "sendToPhone")
		suspend fun send(phone: String, times: Int): String

		@RpcMethod(name = "findOne")
		override fun find(key: Long): String

		fun inherited() = 1

		fun overridden() = 1

	}

	@RpcService
	open class TextService : Texts {

		override suspend fun send(receiver: Any, times: Int) = "any"

		override suspend fun send(phone: String, times: Int) = "phone"

		override fun find() = "all"

		override fun find(key: Long) = "text $key"

	}

	@RpcService
	class OverridingService : TextService() {

		override fun overridden() = 2

	}

}
