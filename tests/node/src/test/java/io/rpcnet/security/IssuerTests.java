package io.rpcnet.security;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

import com.nimbusds.jose.JWSAlgorithm;
import com.sun.net.httpserver.HttpServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an issuer that replaces its keys, and is not always reachable.
 */
@ExtendWith(OutputCaptureExtension.class)
class IssuerTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		// Shows the warnings that follow too soon after those of another test
		.properties("logging.level.io.rpcnet.internal.security.TokenCallers=debug");

	private final TestIssuer issuer = new TestIssuer();

	@TempDir
	private Path folder;

	@AfterEach
	void stop() {
		this.issuer.close();
	}

	private ConfigurableApplicationContext start(String... settings) {
		return this.nodes.start(Application.class, (settings.length > 0) ? settings : this.issuer.settings());
	}

	@Test
	@Tag("slow")
	void whenTheIssuerHasAnotherKeyThenItIsFetchedOnce() {
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
			this.issuer.rotate(TestIssuer.elliptic("second"));
			for (int i = 0; i < 20; i++) {
				String subject = "caller-" + i;
				String token = this.issuer.token((claims) -> claims.subject(subject).claim("scope", "other time"));
				assertThat(caller.call("issuer.Clock.time", token, "")).isEqualTo("1");
			}
			assertThat(this.issuer.requests()).isEqualTo(2);
		}
	}

	@Test
	@Tag("slow")
	void whenTheIssuerIsAwayThenHisKeysAreStillKnown() {
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
			this.issuer.stop();
			String other = this.issuer.token((claims) -> claims.subject("bob").claim("scp", new String[] { "time" }));
			assertThat(caller.call("issuer.Clock.time", other, "")).isEqualTo("1");
		}
	}

	@Test
	void whenANewKeyCannotBeFetchedThenItsTokenIsNotBlamed(CapturedOutput output) {
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
			this.issuer.stop();
			this.issuer.rotate(TestIssuer.elliptic("second"));
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("UNAVAILABLE");
			assertThat(output).contains("keys from " + this.issuer.address() + "/keys failed");
		}
	}

	@Test
	@Tag("slow")
	void whenTheIssuerWasNeverReachedThenTheCallMayBeRepeated() {
		this.issuer.stop();
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			String token = this.issuer.token("time");
			assertThat(caller.call("issuer.Clock.time", token, "")).isEqualTo("UNAVAILABLE");
			assertThat(caller.refusal("issuer.Clock.time", token))
				.isEqualTo("The token cannot be verified now: the issuer's keys are not available.");
			this.issuer.restart();
			Awaitility.await().until(() -> caller.call("issuer.Clock.time", token, "").equals("1"));
		}
	}

	@Test
	@Tag("slow")
	void whenTheKeysOfTheIssuerHaveNoEndThenTheTokenCannotBeVerified() throws Exception {
		HttpServer endless = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		endless.createContext("/", (exchange) -> {
			exchange.getResponseHeaders().add("Content-Type", "application/json");
			exchange.sendResponseHeaders(200, 0);
			byte[] blank = " ".repeat(100_000).getBytes(StandardCharsets.US_ASCII);
			while (true) {
				// Throws once the client has closed the connection
				exchange.getResponseBody().write(blank);
			}
		});
		endless.start();
		try (ConfigurableApplicationContext server = start(
				"--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:"
						+ endless.getAddress().getPort());
				RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("UNAVAILABLE");
		}
		finally {
			endless.stop(0);
		}
	}

	@Test
	@Tag("slow")
	void whenTheClockSkewEndsOnALivingConnectionThenTheNextCallIsRejected() {
		ConfigurableApplicationContext server = start();
		Date end = Date.from(Instant.now().plusSeconds(3));
		Date expiry = Date.from(end.toInstant().minusSeconds(60));
		String token = this.issuer
			.token((claims) -> claims.issueTime(null).expirationTime(expiry).claim("permissions", "time"));
		try (RawCaller caller = RawCaller.connect(server, token)) {
			assertThat(caller.call("issuer.Clock.time", null, "")).isEqualTo("1");
			Awaitility.await().until(() -> caller.call("issuer.Clock.time", null, "").equals("UNAUTHENTICATED"));
			assertThat(Instant.now()).isAfter(end.toInstant().minusSeconds(1));
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "RS512", "PS256", "ES256" })
	void whenTheAlgorithmHasAPublicKeyThenItIsUnderstood(String algorithm) {
		if (!algorithm.startsWith("E")) {
			this.issuer.rotate(TestIssuer.rsa("second"));
		}
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			String token = this.issuer.token(this.issuer.key(), JWSAlgorithm.parse(algorithm),
					(claims) -> claims.claim("scope", "time"));
			assertThat(caller.call("issuer.Clock.time", token, "")).isEqualTo("1");
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "JWT", "at+jwt", "application/at+jwt" })
	void whenTheTypeIsThatOfAccessTokensThenItIsAccepted(String type) {
		try (ConfigurableApplicationContext server = start(); RawCaller caller = RawCaller.connect(server, null)) {
			String token = this.issuer.token(type, (claims) -> claims.claim("scope", "time"));
			assertThat(caller.call("issuer.Clock.time", token, "")).isEqualTo("1");
		}
	}

	@Test
	void whenTheKeyIsInAFileThenTokensMayNameItByAnId() throws Exception {
		try (ConfigurableApplicationContext server = start(keyFile());
				RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
			String other = this.issuer.token(TestIssuer.elliptic("first"), JWSAlgorithm.ES256, (claims) -> {
			});
			assertThat(caller.call("issuer.Clock.time", other, "")).isEqualTo("UNAUTHENTICATED");
		}
	}

	@Test
	@Tag("slow")
	void whenAnAddressIsSetThenAFileWithAnOldKeyDoesNotCount() throws Exception {
		String old = keyFile();
		this.issuer.rotate(TestIssuer.elliptic("second"));
		try (ConfigurableApplicationContext server = start(old, this.issuer.settings()[0]);
				RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("1");
		}
	}

	private String keyFile() throws Exception {
		byte[] key = this.issuer.key().toECKey().toECPublicKey().getEncoded();
		Path file = Files.writeString(this.folder.resolve("issuer.pem"),
				"-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
					.formatted(Base64.getMimeEncoder().encodeToString(key)));
		return "--spring.security.oauth2.resourceserver.jwt.public-key-location=file:" + file;
	}

	@Test
	@Tag("slow")
	void whenTheSettingHasASlashTooManyThenTheLogHasBothNames(CapturedOutput output) {
		try (ConfigurableApplicationContext server = start(this.issuer.settings()[0] + "/");
				RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("issuer.Clock.time", this.issuer.token("time"), "")).isEqualTo("UNAVAILABLE");
			assertThat(output)
				.contains("issuer-uri' is '%1$s/', but the metadata at that URL declares the issuer '%1$s'"
					.formatted(this.issuer.address()));
		}
	}

	@RpcContract(name = "issuer.Clock")
	interface Clock {

		int time();

	}

	@RpcService
	static class ClockService implements Clock {

		@Override
		@RequiresPermission("time")
		public int time() {
			return 1;
		}

	}

	@EnableAutoConfiguration
	@Import(ClockService.class)
	static class Application {

	}

}
