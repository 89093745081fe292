package io.rpcnet.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;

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

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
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

	@BeforeAll
	static void start() {
		images = nodes.start(Studio.class).getBean(RpcClientFactory.class).create(Images.class);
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
	void argumentThatCanBeReadOnlyOnceCausesNoFallback() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> images.enlarge(upload("tea.png")))
			.returns(RpcStatus.RESOURCE_EXHAUSTED, RpcException::status);
	}

	@Test
	void whenInterceptorFailsFirstThenFallbackGetsTheUnreadArgument() throws IOException {
		Resource original = images.enlarge(upload("blocked.png"));
		assertThat(original.contentLength()).isOne();
		assertThat(original.getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void resourceOfAMultipartFileCanBeReadAgainByTheFallback() throws IOException {
		Resource part = new MockMultipartFile("image", new byte[] { 7 }).getResource();
		assertThat(images.enlarge(part).getContentAsByteArray()).containsExactly(7);
	}

	private static Resource upload(String filename) {
		return new InputStreamResource(new ByteArrayInputStream(new byte[] { 7 })) {

			@Override
			public String getFilename() {
				return filename;
			}

			@Override
			public long contentLength() {
				return 1;
			}

		};
	}

	@RpcContract(name = "studio.Images")
	public interface Images {

		Resource enlarge(Resource image);

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RpcService
	static class Studio implements Images {

		@Bean
		static RpcFallback<Images> original() {
			return (cause) -> (image) -> image;
		}

		@Bean
		static RpcClientInterceptor breaker() {
			return (call, chain) -> "blocked.png".equals(((Resource) call.arguments().get(0)).getFilename())
					? Flux.error(new RpcException(RpcStatus.UNAVAILABLE, "open")) : chain.proceed(call.context());
		}

		@Override
		public Resource enlarge(Resource image) {
			return OVERSIZED;
		}

	}

}
