package io.rpcnet.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares calls with a controller on Jetty.
 */
@Tag("slow")
class JettyComparisonTests extends TomcatComparisonTests {

	@Override
	SpringApplicationBuilder application() {
		return super.application().sources(Jetty.class);
	}

	@Test
	void slowBodyIsRejectedAndItsThreadIsFreed() throws IOException {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.node.port())) {
			socket.setSoTimeout(20_000);
			socket.getOutputStream().write("""
					POST /api/like.Counter/v1/now HTTP/1.1\r
					Host: localhost\r
					Content-Type: application/json\r
					Content-Length: 10\r
					\r
					{""".getBytes(StandardCharsets.US_ASCII));
			assertThat(socket.getInputStream()).asString(StandardCharsets.US_ASCII)
				.startsWith("HTTP/1.1 408")
				.contains("rpcnet.http.read-timeout");
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Jetty {

		@Bean
		JettyServletWebServerFactory jetty() {
			return new JettyServletWebServerFactory();
		}

	}

}
