package io.rpcnet.kotlin

import io.rpcnet.RpcContract
import io.rpcnet.RpcNonBlocking
import io.rpcnet.RpcService
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Tests for functions that are declared not to block. */
class NonBlockingTests {

	@Test
	fun functionWithADefaultValueRunsOnTheEventLoop() {
		Applications("test.Threads", ThreadsService::class.java).use {
			assertThat(it.client(EarlierThreads::class.java).name("a", "b")).startsWith("abc rpcnet-io-")
		}
	}

	@RpcContract(name = "test.Threads")
	interface Threads {

		fun name(first: String, second: String, third: String = "c"): String

	}

	@RpcContract(name = "test.Threads")
	interface EarlierThreads {

		fun name(first: String, second: String): String

	}

	@RpcService
	class ThreadsService : Threads {

		@RpcNonBlocking
		override fun name(first: String, second: String, third: String) =
			"$first$second$third ${Thread.currentThread().name}"

	}

}
