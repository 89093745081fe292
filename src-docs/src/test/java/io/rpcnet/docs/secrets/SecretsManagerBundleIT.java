package io.rpcnet.docs.secrets;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;

import javax.net.ssl.SSLSocket;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.ConfigurableApplicationContext;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideCertificates;
import io.rpcnet.docs.shop.ShopApplication;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.tls.RpcCertificates.Result;
import io.rpcnet.tls.RpcCertificates.Update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SecretsManagerBundle} and the guide's {@code aws} commands, against
 * {@link Moto}.
 */
@Tag("aws")
class SecretsManagerBundleIT {

	private static final Path CREATE_SECRETS = Path.of("src/docs/examples/create-secrets.sh");

	@TempDir
	private Path directory;

	private Moto moto;

	private SecretsManagerClient client;

	@BeforeEach
	void startMoto() throws IOException {
		GuideCertificates.write(this.directory);
		this.moto = new Moto(this.directory);
		this.client = this.moto.client();
	}

	@AfterEach
	void stopMoto() throws IOException {
		if (this.moto != null) {
			this.moto.close();
		}
	}

	@Test
	void whenSecretsAreTextThenNodeUsesThem() throws Exception {
		this.moto.run(Files.readString(CREATE_SECRETS).replace("--secret-binary fileb:", "--secret-string file:"));
		try (ConfigurableApplicationContext shop = shop()) {
			assertPresentsCertificateIn(this.directory, shop);
		}
	}

	@Test
	void whenSecretsChangeThenNodeUsesThemOnceCertificateAndKeyMatch() throws Exception {
		this.moto.run(Files.readString(CREATE_SECRETS));
		Path renewed = Files.createDirectory(this.directory.resolve("renewed"));
		GuideCertificates.write(renewed);
		try (ConfigurableApplicationContext shop = shop()) {
			SecretsManagerBundle bundle = shop.getBean(SecretsManagerBundle.class);
			RpcCertificates certificates = shop.getBean(RpcCertificates.class);
			bundle.reload();
			assertThat(certificates.updates()).isEmpty();
			put("tls_cert", "renewed/shop.pem");
			bundle.reload();
			assertThat(certificates.updates()).extracting(Update::result).containsExactly(Result.REFUSED);
			assertPresentsCertificateIn(this.directory, shop);
			put("tls_key", "renewed/shop-key.pem");
			bundle.reload();
			assertPresentsCertificateIn(renewed, shop);
		}
	}

	@Test
	void whenSecretsManagerIsUnreachableThenOnlyNewNodesFail() throws Exception {
		this.moto.run(Files.readString(CREATE_SECRETS));
		try (ConfigurableApplicationContext shop = shop()) {
			this.moto.close();
			assertThatExceptionOfType(SdkClientException.class)
				.isThrownBy(shop.getBean(SecretsManagerBundle.class)::reload);
			assertPresentsCertificateIn(this.directory, shop);
			assertThatException().isThrownBy(this::shop).withRootCauseInstanceOf(ConnectException.class);
		}
	}

	private void put(String secret, String file) throws Exception {
		this.moto.run("aws secretsmanager put-secret-value --secret-id rpcnet/production/%s --secret-binary fileb://%s"
			.formatted(secret, file));
	}

	private ConfigurableApplicationContext shop() {
		String settings = GuideApplication.rewrite("shop-secrets.yml", this.directory);
		return new SpringApplicationBuilder(ShopApplication.class, SecretsManagerBundle.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("secretsManagerClient", this.client))
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + settings, "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0");
	}

	private void assertPresentsCertificateIn(Path expected, ConfigurableApplicationContext shop) throws IOException {
		PemSslStoreDetails checkout = PemSslStoreDetails
			.forCertificate(this.directory.resolve("checkout.pem").toString())
			.withPrivateKey(this.directory.resolve("checkout-key.pem").toString());
		SslBundle caller = SslBundle.of(new PemSslStoreBundle(checkout,
				PemSslStoreDetails.forCertificate(expected.resolve("ca.pem").toString())));
		Certificate certificate = PemContent.load(expected.resolve("shop.pem")).getCertificates().get(0);
		int port = shop.getEnvironment().getRequiredProperty("local.rpcnet.server.port", Integer.class);
		try (SSLSocket socket = (SSLSocket) caller.createSslContext()
			.getSocketFactory()
			.createSocket("127.0.0.1", port)) {
			socket.startHandshake();
			assertThat(socket.getSession().getPeerCertificates()).startsWith(certificate);
		}
	}

}
