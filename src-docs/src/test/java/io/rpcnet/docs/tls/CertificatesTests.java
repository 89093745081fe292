package io.rpcnet.docs.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.Program;
import io.rpcnet.docs.shop.Orders;
import io.rpcnet.docs.shop.Orders.OrderId;
import io.rpcnet.docs.shop.ShopApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

/**
 * Tests for the commands by which the guide makes and converts certificates, where
 * OpenSSL is installed.
 */
class CertificatesTests {

	@TempDir
	private Path folder;

	@BeforeEach
	void makeCertificates() throws IOException, InterruptedException {
		assumeThatCode(() -> run("openssl", "version")).doesNotThrowAnyException();
		run("sh", example("certificates.sh"));
	}

	@Test
	void nodeCallsItselfWithThem() {
		assertThat(customer()).isEqualTo("ada");
	}

	@Test
	@Tag("slow")
	void otherFormsAreConverted() throws IOException, InterruptedException {
		run("openssl", "x509", "-outform", "der", "-in", "shop.pem", "-out", "shop.cer");
		run("openssl", "pkey", "-outform", "der", "-in", "shop-key.pem", "-out", "shop-key.der");
		run("openssl", "crl2pkcs7", "-nocrl", "-certfile", "ca.pem", "-out", "ca.p7b");
		for (String file : new String[] { "shop.pem", "shop-key.pem", "ca.pem" }) {
			Files.delete(this.folder.resolve(file));
		}
		run("sh", example("convert-certificates.sh"));
		assertThat(customer()).isEqualTo("ada");
	}

	private static String example(String name) {
		return Path.of("src/docs/examples", name).toAbsolutePath().toString();
	}

	private void run(String... command) throws IOException, InterruptedException {
		Program.run(new ProcessBuilder(command).directory(this.folder.toFile()));
	}

	private String customer() {
		String settings = GuideApplication.rewrite("shop-node.yml", this.folder);
		try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(ShopApplication.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + settings, "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0",
					"--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.timeout=1m")) {
			Orders orders = shop.getBean(RpcClientFactory.class).create(Orders.class);
			return orders.find(new OrderId("o-1")).map(Orders.Order::customer).block(Duration.ofMinutes(1));
		}
	}

}
