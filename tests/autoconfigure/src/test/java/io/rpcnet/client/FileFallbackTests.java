package io.rpcnet.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.mock.web.MockMultipartFile;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the fallback of calls with files.
 */
class FileFallbackTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s",
				"rpcnet.server.max-payload-size=1MB", "rpcnet.client.max-payload-size=1MB");

	private static final Resource SMALL = new ByteArrayResource(new byte[1]);

	private static final Resource OVERSIZED = new ByteArrayResource(new byte[2 * 1024 * 1024]);

	private static Images images;

	private static Albums albums;

	private static Prints prints;

	private static Scans scans;

	@BeforeAll
	static void start() {
		RpcClientFactory clients = nodes
			.start(Studio.class, "--rpcnet.client.contracts.[studio.Prints].wait-for-worker=1ms")
			.getBean(RpcClientFactory.class);
		albums = clients.create(Albums.class);
		prints = clients.create(Prints.class);
		scans = clients.create(Scans.class);
		images = clients.create(Images.class);
	}

	@Test
	void oversizedResultCausesTheFallback() {
		assertThat(images.enlarge(SMALL)).isSameAs(SMALL);
	}

	@Test
	void oversizedArgumentCausesNoFallback() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> images.enlarge(OVERSIZED))
			.returns(RpcStatus.RESOURCE_EXHAUSTED, RpcException::status);
	}

	@Test
	void fallbackGetsACopyOfAnArgumentThatCanBeReadOnlyOnce() throws IOException {
		Resource copy = images.enlarge(upload("tea.png"));
		assertThat(copy.getFilename()).isEqualTo("tea.png");
		assertThat(copy.getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void whenNoWorkerExistsThenEachSubscriptionFallsBackWithTheContent() throws IOException {
		Mono<Resource> print = prints.print(upload("tea.png"), List.of());
		assertThat(print.block().getContentAsByteArray()).containsExactly(7);
		assertThat(print.block().getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void copyOfOneArgumentDoesNotHideThatANestedFileWasConsumed() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(prints.print(upload("tea.png"), List.of(upload("frame.png")))::block)
			.returns(RpcStatus.UNIMPLEMENTED, RpcException::status);
	}

	@Test
	void whenInterceptorFailsFirstThenFallbackGetsTheUnreadArgument() throws IOException {
		Resource upload = upload("blocked.png");
		assertThat(images.enlarge(upload)).isSameAs(upload);
		assertThat(upload.getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void anyOpenResourceThatWasReadIsReplacedByACopy() {
		Resource open = new ByteArrayResource(new byte[1]) {

			@Override
			public boolean isOpen() {
				return true;
			}

		};
		assertThat(images.enlarge(open).isOpen()).isFalse();
	}

	@Test
	void resourceOfAMultipartFileCanBeReadAgainByTheFallback() throws IOException {
		Resource part = new MockMultipartFile("image", new byte[] { 7 }).getResource();
		assertThat(images.enlarge(part).getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void nestedArgumentThatCanBeReadOnlyOnceCausesNoFallback() throws IOException {
		assertThat(albums.cover(new Album(List.of(SMALL))).block().getContentAsByteArray())
			.isEqualTo(SMALL.getContentAsByteArray());
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(albums.cover(new Album(List.of(upload("tea.png"))))::block)
			.returns(RpcStatus.RESOURCE_EXHAUSTED, RpcException::status);
	}

	@Test
	void timeoutWhileAFileIsReadNamesThatCause() throws IOException {
		try (PipedOutputStream stalled = new PipedOutputStream()) {
			Mono<Long> size = scans.store(new InputStreamResource(new PipedInputStream(stalled)));
			assertThatExceptionOfType(RpcException.class).isThrownBy(size.subscribeOn(Schedulers.parallel())::block)
				.withMessageContaining("files in its arguments were still being read");
		}
	}

	private static Resource upload(String filename) {
		return new InputStreamResource(new ByteArrayInputStream(new byte[] { 7 })) {

			@Override
			public String getFilename() {
				return filename;
			}

		};
	}

	@RpcContract(name = "studio.Images")
	public interface Images {

		Resource enlarge(Resource image);

	}

	@RpcContract(name = "studio.Albums")
	public interface Albums {

		Mono<Resource> cover(Album album);

	}

	@RpcContract(name = "studio.Prints")
	public interface Prints {

		Mono<Resource> print(Resource image, List<Resource> frames);

	}

	@RpcContract(name = "studio.Scans")
	public interface Scans {

		@RpcMethod(timeout = "2s")
		Mono<Long> store(Resource image);

	}

	public record Album(List<Resource> images) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Prints.class)
	@RpcService
	static class Studio implements Images, Albums {

		@Bean
		static RpcFallback<Prints> unframed() {
			return (cause) -> (image, frames) -> Mono.just(image);
		}

		@Bean
		static RpcFallback<Albums> firstImage() {
			return (cause) -> (album) -> Mono.just(album.images().get(0));
		}

		@Bean
		static RpcFallback<Images> original() {
			return (cause) -> (image) -> image;
		}

		@Bean
		static RpcClientInterceptor breaker() {
			return (call,
					chain) -> (call.arguments().get(0) instanceof Resource image
							&& "blocked.png".equals(image.getFilename()))
									? Flux.error(new RpcException(RpcStatus.UNAVAILABLE, "open"))
									: chain.proceed(call.context());
		}

		@Override
		public Resource enlarge(Resource image) {
			return OVERSIZED;
		}

		@Override
		public Mono<Resource> cover(Album album) {
			return Mono.just(OVERSIZED);
		}

	}

}
