package io.rpcnet.internal.cli.session;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.TestCertificates;
import io.rpcnet.cli.CommandRun;
import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.UsageException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClustersFile}, with frozen samples that every version must read.
 * {@code authority.properties} has the first form of the file.
 */
class ClustersFileTests {

	private static final TestCertificates certificates = new TestCertificates();

	private static final X509Bundle user = certificates.node("me");

	private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

	@TempDir
	private Path home;

	@Test
	void readsEachEntryOfTheFirstForm() throws IOException {
		ClustersFile file = sample("authority");
		assertThat(entries(file)).containsExactlyInAnyOrder("default.to=localhost:8080",
				"default.authority=/etc/rpcnet/trust/ca.crt", "default.certificate=/etc/rpcnet/certs/tls.crt",
				"default.key=/etc/rpcnet/certs/tls.key",
				"prod.to=director-1.example.com:7945, director-2.example.com:7945", "prod.authority=prod/ca.pem",
				"prod.certificate=prod/me.pem", "prod.key=prod/me-key.pem", "prod.token-file=prod/token",
				"prod.verify-host-names=true", "test.to=test.example.com", "test.token=sécret",
				"local.to=127.0.0.1:7000", "local.plain=true");
		write(".rpcnet/prod/token", "secret\n");
		assertSelectsItsClusters(file);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "utf-8", "utf-8-bom", "utf-16le-bom", "utf-16be-bom", "utf-16le", "utf-16be", "iso-8859-1" })
	void readsEachEntryInEachEncoding(String name) throws IOException {
		ClustersFile file = sample(name);
		assertThat(entries(file)).containsExactlyInAnyOrder(
				"prod.to=director-1.example.com:7945, director-2.example.com:7945", "prod.ca=prod/ca.pem",
				"prod.certificate=prod/me.pem", "prod.key=prod/me-key.pem", "prod.key-password-file=prod/key-password",
				"prod.token-file=~/token", "prod.verify-host-names=yes", "zürich.to=[::1]:8080",
				"zürich.authority=C:\\Users\\René\\trust.p12", "zürich.ca-password-file=trust-password",
				"zürich.certificate=me.p12", "zürich.key-alias=rené", "zürich.key-password=5€",
				"test.to=test.example.com", "test.ca=trust.p12", "test.ca-password=changeit", "test.token=sécret",
				"local.to=127.0.0.1:7000", "local.plain=on");
		write("token", "secret\n");
		write(".rpcnet/prod/key-password", "unused\n");
		assertSelectsItsClusters(file);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-32LE", "UTF-32BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM" })
	void whenEncodingIsNotSupportedThenNamesTheFile(Charset charset) throws IOException {
		Path file = Files.write(this.home.resolve("clusters.properties"), "prod.to=a\n".getBytes(charset));
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> new ClustersFile(this.home, file))
			.withMessageContainingAll(file.toString(), "UTF-8");
	}

	private void assertSelectsItsClusters(ClustersFile file) throws IOException {
		write(".rpcnet/prod/me.pem", user.getCertificatePathPEM());
		write(".rpcnet/prod/me-key.pem", user.getPrivateKeyPEM());
		assertThatExceptionOfType(CallFailedException.class).isThrownBy(() -> find(file, "prod"))
			.withMessage("The file %s cannot be read.", this.home.resolve(".rpcnet/prod/ca.pem"));
		write(".rpcnet/prod/ca.pem", certificates.authorityPem());
		Target prod = find(file, "prod");
		assertThat(prod.addresses()).containsExactly(new Address("director-1.example.com", 7945),
				new Address("director-2.example.com", 7945));
		assertThat(prod.token()).isEqualTo("secret");
		assertThat(prod.tls().verifiesHostName(new Address("advertised", 1))).isTrue();
		assertThat(find(file, "local").tls()).isNull();
		assertThat(this.warnings.toString()).isEmpty();
	}

	private Target find(ClustersFile file, String cluster) {
		return new TargetFinder(CommandLine.parse(List.of("-c", cluster)), new DevelopmentNodes(this.home), file,
				CommandRun.terminal(this.warnings))
			.find();
	}

	private static List<String> entries(ClustersFile file) {
		return file.keys().stream().map((key) -> {
			String[] parts = key.split("\\.");
			return key + "=" + file.value(parts[0], parts[1]);
		}).toList();
	}

	private ClustersFile sample(String name) throws IOException {
		Path file = Files.createDirectories(this.home.resolve(".rpcnet/prod")).resolveSibling("clusters.properties");
		try (InputStream sample = getClass().getResourceAsStream("/clusters/" + name + ".properties")) {
			Files.copy(sample, file);
		}
		return new ClustersFile(this.home, file);
	}

	private void write(String path, String content) throws IOException {
		Files.writeString(this.home.resolve(path), content);
	}

}
