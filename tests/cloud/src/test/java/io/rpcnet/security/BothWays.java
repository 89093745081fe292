package io.rpcnet.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.metadata.AuthMetadataCodec;
import io.rsocket.metadata.CompositeMetadataCodec;
import io.rsocket.metadata.TaggingMetadataCodec;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.netty.tcp.TcpClient;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.transport.RpcServer;

/**
 * An application with a token issuer that returns the caller of a token over HTTP and
 * over RPC. The RPC connection also has a trusted client certificate.
 */
final class BothWays implements AutoCloseable {

	/** Stands for the address of the issuer in a property. */
	static final String ISSUER = "{issuer}";

	static final String REFUSED = "refused";

	/** The key of the issuer. Shared, because it takes a while to create. */
	static final RSAKey key = rsa("first");

	private static final TestCertificates certificates = new TestCertificates();

	private static final HttpClient client = HttpClient.newHttpClient();

	private final HttpServer issuer;

	private final ConfigurableApplicationContext application;

	private final RSocket caller;

	BothWays(WebApplicationType type, Class<?> application, String... settings) {
		this.issuer = issuer();
		String[] resolved = Stream.of(settings).map((one) -> one.replace(ISSUER, address())).toArray(String[]::new);
		this.application = new SpringApplicationBuilder(application, Desk.class, DeskService.class).web(type)
			.initializers((GenericApplicationContext context) -> context.registerBean(SslBundleRegistrar.class,
					() -> (bundles) -> bundles.registerBundle("node", certificates.bundle("desk"))))
			.properties("server.port=0", "server.address=127.0.0.1", "rpcnet.server.port=0",
					"rpcnet.server.address=127.0.0.1", "rpcnet.server.ssl.bundle=node", "rpcnet.cluster.enabled=false",
					"spring.security.oauth2.resourceserver.jwt.issuer-uri=" + address())
			.properties(resolved)
			.run();
		this.caller = RSocketConnector.create()
			.metadataMimeType(WellKnownMimeType.MESSAGE_RSOCKET_COMPOSITE_METADATA.getString())
			.dataMimeType("application/json")
			.connect(TcpClientTransport.create(TcpClient.create()
				.remoteAddress(this.application.getBean(RpcServer.class)::address)
				.secure((tls) -> tls.sslContext(withCertificate()))))
			.block(Duration.ofMinutes(1));
	}

	private static SslContext withCertificate() {
		return new JdkSslContext(certificates.bundle("storefront").createSslContext(), true, null,
				IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.NONE, null, false);
	}

	private HttpServer issuer() {
		try {
			HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
			server.createContext("/", (exchange) -> {
				String answer = exchange.getRequestURI().getPath().equals("/keys")
						? new JWKSet(key.toPublicJWK()).toString()
						: "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s/keys\"}".formatted(address());
				byte[] body = answer.getBytes(StandardCharsets.UTF_8);
				exchange.getResponseHeaders().add("Content-Type", "application/json");
				exchange.sendResponseHeaders(200, body.length);
				exchange.getResponseBody().write(body);
				exchange.close();
			});
			server.start();
			return server;
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private String address() {
		return "http://127.0.0.1:" + this.issuer.getAddress().getPort();
	}

	static RSAKey rsa(String id) {
		try {
			return new RSAKeyGenerator(2048).keyID(id).generate();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	String token(Consumer<JWTClaimsSet.Builder> claims) {
		return token(key, claims);
	}

	String token(RSAKey signer, Consumer<JWTClaimsSet.Builder> changed) {
		return token(signer, new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(signer.getKeyID()).build(), changed);
	}

	String token(RSAKey signer, JWSHeader header, Consumer<JWTClaimsSet.Builder> changed) {
		JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder().issuer(address())
			.subject("ada")
			.expirationTime(Date.from(Instant.now().plusSeconds(3600)));
		changed.accept(claims);
		SignedJWT token = new SignedJWT(header, claims.build());
		try {
			token.sign(new RSASSASigner(signer));
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
		return token.serialize();
	}

	/**
	 * Send a token over HTTP. Return the name and the authorities of its caller, or that
	 * it was refused.
	 */
	Set<String> http(String token) throws Exception {
		HttpResponse<String> answer = get("/who", token);
		return (answer.statusCode() == 401) ? Set.of(REFUSED) : words(answer.body());
	}

	/**
	 * Send a GET request.
	 * @param token the bearer token, or null for none
	 */
	HttpResponse<String> get(String path, String token) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI
			.create("http://127.0.0.1:" + this.application.getEnvironment().getProperty("local.server.port") + path));
		if (token != null) {
			request.header("Authorization", "Bearer " + token);
		}
		return client.send(request.build(), BodyHandlers.ofString());
	}

	/**
	 * Send a token over RPC. Return the same as for HTTP.
	 */
	Set<String> rpc(String token) {
		return rpc("both.Desk.who", token);
	}

	/**
	 * Call a method over RPC.
	 * @param token the bearer token, or null for none
	 */
	Set<String> rpc(String route, String token) {
		CompositeByteBuf metadata = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(metadata, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_ROUTING,
				TaggingMetadataCodec.createTaggingContent(ByteBufAllocator.DEFAULT, List.of(route)));
		if (token != null) {
			CompositeMetadataCodec.encodeAndAddMetadata(metadata, ByteBufAllocator.DEFAULT,
					WellKnownMimeType.MESSAGE_RSOCKET_AUTHENTICATION,
					AuthMetadataCodec.encodeBearerMetadata(ByteBufAllocator.DEFAULT, token.toCharArray()));
		}
		return this.caller.requestResponse(DefaultPayload.create(Unpooled.EMPTY_BUFFER, metadata))
			.map(Payload::getDataUtf8)
			.onErrorResume((ex) -> String.valueOf(ex.getMessage()).contains("UNAUTHENTICATED"),
					(ex) -> Mono.just(REFUSED))
			.map((answer) -> words(answer.replace("\"", "").translateEscapes()))
			.block(Duration.ofMinutes(1));
	}

	private static Set<String> words(String text) {
		return new TreeSet<>(List.of(text.split(" ")));
	}

	private static String describe(Authentication caller) {
		StringBuilder text = new StringBuilder(caller.getName());
		caller.getAuthorities().forEach((granted) -> text.append(' ').append(granted.getAuthority()));
		return text.toString();
	}

	@Override
	public void close() {
		this.caller.dispose();
		this.application.close();
		this.issuer.stop(0);
	}

	@RpcContract(name = "both.Desk")
	interface DeskContract {

		String who();

		String permitted();

	}

	@RpcService
	static class DeskService implements DeskContract {

		@Override
		@RequiresPermission
		public String who() {
			return describe((Authentication) RpcContext.current().principal());
		}

		@Override
		@RequiresPermission({ "read", "pay", "write" })
		public String permitted() {
			return who();
		}

	}

	@RestController
	static class Desk {

		@GetMapping("/who")
		String who(Authentication caller) {
			return describe(caller);
		}

	}

}
