package io.rpcnet.endings

import io.netty.buffer.ByteBuf
import io.rpcnet.RpcContract
import io.rpcnet.RpcService
import kotlinx.coroutines.future.await

/** The handler that only Kotlin can have. */
@RpcService
@RpcContract(name = "endings.Coroutines")
class CoroutineService {

	suspend fun coroutine(id: String): ByteBuf = Run.start(id).await().get()

}
