package io.rpcnet.client;

import java.io.ByteArrayInputStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the fallback of calls whose files exceed the payload limit.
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
		Resource once = new InputStreamResource(new ByteArrayInputStream(new byte[1]));
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> images.enlarge(once))
			.returns(RpcStatus.RESOURCE_EXHAUSTED, RpcException::status);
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

		@Override
		public Resource enlarge(Resource image) {
			return OVERSIZED;
		}

	}

}
