package io.rpcnet.docs.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideCertificates;
import io.rpcnet.docs.shop.ShopApplication;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.tls.RpcCertificates.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RenewedCertificates}.
 */
@Tag("slow")
class RenewedCertificatesTests {

	@TempDir
	private Path folder;

	@BeforeEach
	void nameTheFolder() {
		GuideCertificates.write(this.folder);
		System.setProperty("shop.certs", this.folder.toString());
	}

	@AfterEach
	void forgetTheFolder() {
		System.clearProperty("shop.certs");
	}

	@Test
	void whenNewFilesHaveComeThenTheyServe() throws IOException {
		String settings = GuideApplication.rewrite("shop-node.yml", this.folder);
		try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(ShopApplication.class,
				RenewedCertificates.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + settings, "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0")) {
			RenewedCertificates renewed = shop.getBean(RenewedCertificates.class);
			renewed.take();
			assertThat(shop.getBean(RpcCertificates.class).updates()).isEmpty();
			GuideCertificates.write(Files.createDirectory(this.folder.resolve("renewed")));
			for (String file : new String[] { "shop.pem", "shop-key.pem" }) {
				Files.move(this.folder.resolve("renewed").resolve(file), this.folder.resolve(file + ".new"));
			}
			renewed.take();
			assertThat(shop.getBean(RpcCertificates.class).updates()).extracting(RpcCertificates.Update::result)
				.containsExactly(Result.TAKEN);
		}
	}

}
