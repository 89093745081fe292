package io.rpcnet.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.util.Assert;
import org.springframework.web.multipart.MultipartFile;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.schema.ContractSchemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for calls with files.
 */
class FileCallTests {

	private static final byte[] CONTENT = { 0, -1, 7 };

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s",
				"rpcnet.server.max-payload-size=1MB", "rpcnet.client.max-payload-size=1MB", "rpcnet.warnings.fail=true",
				"rpcnet.warnings.ignore=plaintext");

	private static ConfigurableApplicationContext node;

	private static Archive archive;

	@BeforeAll
	static void start() {
		node = nodes.start(Shop.class);
		archive = node.getBean(RpcClientFactory.class).create(Archive.class);
	}

	@Test
	void multipartFileKeepsItsNamesAndType(@TempDir Path directory) throws IOException {
		MultipartFile file = archive.echo(new MockMultipartFile("avatar", "größe.png", "image/webp", CONTENT));
		file.transferTo(directory.resolve("copy").toFile());
		assertThat(List.of(file.getName(), file.getOriginalFilename(), file.getContentType())).containsExactly("avatar",
				"größe.png", "image/webp");
		assertThat(directory.resolve("copy")).hasBinaryContent(CONTENT);
	}

	@Test
	void noFileIsReadOnANonBlockingThread() {
		Flux<Resource> files = Flux.defer(() -> Flux.concat(
				archive.forward("ada", new Mail(List.of(new BlockingResource()))).flatMapIterable(Mail::attachments),
				archive.download(), archive.copy(Flux.just(new BlockingResource(), new BlockingResource()))));
		assertThat(files.subscribeOn(Schedulers.parallel()).collectList().block()).hasSize(4)
			.allSatisfy((file) -> assertThat(file.getContentAsByteArray()).isEqualTo(CONTENT));
	}

	@Test
	void retrySendsAFileThatCanBeReadOnlyOnce() throws IOException {
		assertThat(archive.flaky(new InputStreamResource(new ByteArrayInputStream(CONTENT))).getContentAsByteArray())
			.isEqualTo(CONTENT);
	}

	@Test
	void endlessFileIsRejectedAtTheLimit() {
		InputStream endless = new InputStream() {

			@Override
			public int read() {
				return 0;
			}

		};
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> archive.flaky(new InputStreamResource(endless)))
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
	}

	@Test
	void nullInsteadOfAStreamIsRejected() {
		assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> archive.copy(null).blockLast())
			.withMessageContaining("use Flux.empty()");
	}

	@Test
	void schemaDescribesTheContent() {
		assertThat(
				new ContractSchemas(PayloadCodecs.jsonMapper(), node).describe(Contract.of(Archive.class), Shop.class)
					.toString())
			.contains("filename", "contentType", "base64")
			.doesNotContain("inputStream");
	}

	@RpcContract(name = "shop.Archive")
	public interface Archive {

		MultipartFile echo(MultipartFile file);

		Mono<Mail> forward(String to, Mail mail);

		Mono<Resource> download();

		Flux<Resource> copy(Flux<Resource> files);

		@RpcMethod(idempotent = true)
		Resource flaky(Resource file);

	}

	public record Mail(List<Resource> attachments) {
	}

	static class BlockingResource extends ByteArrayResource {

		BlockingResource() {
			super(CONTENT);
		}

		@Override
		public InputStream getInputStream() throws IOException {
			Assert.state(!Schedulers.isInNonBlockingThread(), "This thread must not block");
			return super.getInputStream();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RpcService
	static class Shop implements Archive {

		private final AtomicBoolean failed = new AtomicBoolean();

		@Override
		public MultipartFile echo(MultipartFile file) {
			return file;
		}

		@Override
		public Mono<Mail> forward(String to, Mail mail) {
			return Mono.just(mail);
		}

		@Override
		public Mono<Resource> download() {
			return Mono.just(new BlockingResource());
		}

		@Override
		public Flux<Resource> copy(Flux<Resource> files) {
			return files.map((file) -> new BlockingResource());
		}

		@Override
		public Resource flaky(Resource file) {
			if (!this.failed.getAndSet(true)) {
				throw new RpcException(RpcStatus.UNAVAILABLE, "Try again");
			}
			return file;
		}

	}

}
