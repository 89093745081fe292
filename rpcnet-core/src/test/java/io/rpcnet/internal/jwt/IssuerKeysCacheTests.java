package io.rpcnet.internal.jwt;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.client.RestTemplate;

import io.rpcnet.internal.wire.MissingKeysException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link IssuerKeysCache} with Spring Security's decoder.
 */
class IssuerKeysCacheTests {

	private final AtomicLong now = new AtomicLong();

	private final IssuerKeysCache cache = new IssuerKeysCache(this.now::get);

	private final AtomicInteger requests = new AtomicInteger();

	private final ECKey first = key("first");

	private final ECKey second = key("second");

	private volatile ECKey published = this.first;

	private volatile int status = 200;

	private volatile boolean hangs;

	private HttpServer issuer;

	private JwtDecoder decoder;

	@BeforeEach
	void start() throws IOException {
		this.issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.issuer.createContext("/", this::respond);
		this.issuer.start();
		this.decoder = NimbusJwtDecoder.withJwkSetUri(address() + "?api-key=secret")
			.restOperations(new RestTemplate(new SimpleClientHttpRequestFactory()))
			.jwsAlgorithm(SignatureAlgorithm.ES256)
			.cache(this.cache)
			.build();
	}

	@AfterEach
	void stop() {
		this.issuer.stop(0);
	}

	private void respond(HttpExchange exchange) throws IOException {
		this.requests.incrementAndGet();
		if (!this.hangs) {
			exchange.sendResponseHeaders(this.status, 0);
			exchange.getResponseBody().write(new JWKSet(this.published).toString().getBytes(StandardCharsets.UTF_8));
			exchange.close();
		}
	}

	private String address() {
		return "http://127.0.0.1:%d/keys".formatted(this.issuer.getAddress().getPort());
	}

	private static ECKey key(String id) {
		try {
			return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private String verify(ECKey key) {
		try {
			SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
					new JWTClaimsSet.Builder().subject("ada").build());
			token.sign(new ECDSASigner(key));
			return this.cache.withKeys(() -> this.decoder.decode(token.serialize())).getSubject();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void assertLacksKeys(ECKey key) {
		assertThatExceptionOfType(MissingKeysException.class).isThrownBy(() -> verify(key))
			.satisfies((ex) -> assertThat(ex.address()).isEqualTo(address()));
	}

	@Test
	void whenTheIssuerFailsThenNotEveryTokenAsksIt() {
		this.status = 429;
		assertLacksKeys(this.first);
		this.now.set(9999);
		assertLacksKeys(this.second);
		assertThat(this.requests).hasValue(1);
	}

	@Test
	void whenSeveralKeysAreUnknownThenTheIssuerIsAskedOnceMore() {
		for (int i = 0; i < 3; i++) {
			assertThatExceptionOfType(BadJwtException.class).isThrownBy(() -> verify(key("unknown")));
		}
		assertThat(this.requests).hasValue(2);
	}

	@Test
	void unknownKeyIsNotRejectedUntilTheIssuerResponds() {
		verify(this.first);
		this.published = this.second;
		this.status = 503;
		assertLacksKeys(this.second);
		assertLacksKeys(this.second);
		assertThat(verify(this.first)).isEqualTo("ada");
		this.status = 200;
		this.now.set(10_000);
		assertThat(verify(this.second)).isEqualTo("ada");
		assertThat(this.requests).hasValue(3);
	}

	@Test
	void whenTheIssuerHangsThenKnownKeysWorkAndUnknownOnesStopWaiting() {
		verify(this.first);
		this.hangs = true;
		CompletableFuture<String> unknown = CompletableFuture.supplyAsync(() -> verify(this.second));
		await().until(() -> this.requests.get() == 2);
		assertThat(verify(this.first)).isEqualTo("ada");
		assertThatExceptionOfType(RuntimeException.class).isThrownBy(unknown::join)
			.withCauseInstanceOf(MissingKeysException.class)
			.withRootCauseInstanceOf(TimeoutException.class);
	}

	@Test
	void oldKeysOutlastAnOutageOfOneDay() {
		verify(this.first);
		this.status = 503;
		this.now.set(86_399_999);
		assertThat(verify(this.first)).isEqualTo("ada");
		this.now.incrementAndGet();
		assertLacksKeys(this.first);
	}

}
