package io.rpcnet.docs.deployment;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideCertificates;
import io.rpcnet.docs.shop.ShopApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts in each environment of the guide.
 */
@Tag("slow")
class EnvironmentsTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "dev,", "staging, shop-staging", "prod," })
	void nodeStarts(String profile, String namespace) {
		GuideCertificates.write(this.folder);
		try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(ShopApplication.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + GuideApplication.rewrite("shop-environments.yml", this.folder),
					"--spring.profiles.active=" + profile, "--rpcnet.dev.directory=" + this.folder.resolve("dev"),
					"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.cluster.address=127.0.0.1",
					"--rpcnet.cluster.port=0")) {
			assertThat(shop.getEnvironment().getProperty("rpcnet.cluster.namespace")).isEqualTo(namespace);
		}
	}

}
