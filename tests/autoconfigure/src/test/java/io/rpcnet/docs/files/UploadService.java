package io.rpcnet.docs.files;

import java.nio.file.Path;
import java.util.UUID;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcService;

// tag::service[]
@RpcService
record UploadService(Path directory) implements Uploads {

	@Override
	public Mono<UUID> store(Flux<byte[]> chunks) {
		UUID id = UUID.randomUUID();
		Flux<DataBuffer> buffers = chunks.map(DefaultDataBufferFactory.sharedInstance::wrap);
		return DataBufferUtils.write(buffers, this.directory.resolve(id.toString()))
			.subscribeOn(Schedulers.boundedElastic())
			.thenReturn(id);
	}

}
// end::service[]
