package io.rpcnet.kotlin

import io.netty.buffer.ByteBuf
import io.netty.buffer.Unpooled
import io.rpcnet.RpcContract
import io.rpcnet.RpcService
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension

/** Tests for the warning about buffers that a cancelled coroutine would leak. */
@ExtendWith(OutputCaptureExtension::class)
class BufferResultTests {

	@Test
	fun onlyASuspendFunctionThatReturnsAByteBufIsReported(output: CapturedOutput) {
		Applications("test.Frames", Frames::class.java).use {
			assertThat(output.out).containsOnlyOnce("[buffer-leak:test.Frames]")
				.contains("The suspend function 'test.Frames.next' returns a ByteBuf")
		}
	}

	@RpcService
	@RpcContract(name = "test.Frames")
	class Frames {

		suspend fun next(): ByteBuf = Unpooled.EMPTY_BUFFER

		suspend fun bytes() = ByteArray(1)

		fun last(): ByteBuf = Unpooled.EMPTY_BUFFER

	}

}
