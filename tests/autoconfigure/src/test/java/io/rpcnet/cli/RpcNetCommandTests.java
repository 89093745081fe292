package io.rpcnet.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcNetCommand} with a real node, which has its own certificates and an
 * issuer of tokens.
 */
class RpcNetCommandTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static final TestCertificates certificates = new TestCertificates();

	@TempDir
	private static Path directory;

	private static RSAKey issuer;

	private static ConfigurableApplicationContext node;

	@BeforeAll
	static void start() throws IOException, JOSEException {
		issuer = new RSAKeyGenerator(2048).generate();
		String key = Base64.getMimeEncoder().encodeToString(issuer.toRSAPublicKey().getEncoded());
		Path publicKey = Files.writeString(directory.resolve("issuer.pem"),
				"-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n".formatted(key));
		node = nodes.start(Shop.class,
				(builder) -> builder.properties(certificates.write(directory, "node"))
					.properties("rpcnet.server.ssl.bundle=node", "rpcnet.cluster.enabled=false",
							"rpcnet.security.identities[localhost]=rpcnet:read, rpcnet:control, stock:read",
							"spring.security.oauth2.resourceserver.jwt.public-key-location=" + publicKey.toUri()));
	}

	private static CommandRun run(String... arguments) {
		return withInput("", arguments);
	}

	private static CommandRun withInput(String input, String... arguments) {
		List<String> all = new ArrayList<>(List.of(arguments));
		Stream.of("ca", "cert", "key")
			.forEach((name) -> all
				.addAll(List.of(name.equals("ca") ? "--ca" : name.equals("cert") ? "--certificate" : "--key",
						directory.resolve(name + ".pem").toString())));
		all.addAll(
				List.of("--to", "127.0.0.1:" + node.getBean(RpcServer.class).address().getPort(), "--timeout", "60"));
		return CommandRun.withInput(input, all.toArray(String[]::new));
	}

	private static void assertPrints(CommandRun run, String... lines) {
		assertThat(run.err()).isEmpty();
		assertThat(run.out().lines()).containsExactly(lines);
		assertThat(run.status()).isZero();
	}

	@Test
	void callsAMethodWithOneResponse() {
		assertPrints(run("call", "shop.Stock.count", "tea"), "3");
	}

	@Test
	void callsTheNewestVersionUnlessAnotherIsChosen() {
		assertPrints(run("call", "shop.Prices.of", "tea"), "2");
		assertPrints(run("call", "shop.Prices.of", "tea", "--contract-version", "1"), "1");
		assertThat(run("describe", "shop.Prices").out().lines()).startsWith("of(item: string) -> int32  (version 1)",
				"of(item: string) -> int32  (version 2)");
		assertThat(run("call", "shop.Prices.of", "tea", "--contract-version", "3").err())
			.contains("None of the queried nodes has version 3 of the contract 'shop.Prices'");
	}

	@Test
	void printsEachItemOfAStream() {
		assertPrints(run("call", "shop.Stock.watch", "tea", "2"), "{\"item\":\"tea\",\"count\":1}",
				"{\"item\":\"tea\",\"count\":2}");
	}

	@Test
	void requestsMoreItemsOfALongStream() {
		assertThat(run("call", "shop.Stock.watch", "tea", "2000").out().lines()).hasSize(2000);
	}

	@Test
	void sendsALineForEachItemOfAChannel() {
		assertPrints(withInput("1\n2\n\n9007199254740993\n", "call", "shop.Stock.add"), "1", "3", "9007199254740996");
		assertPrints(run("call", "shop.Stock.add", "1", "2"), "1", "3");
		assertPrints(run("call", "shop.Stock.add"));
	}

	@Test
	void sendsAsManyItemsAsTheNodeWants() {
		String numbers = IntStream.range(0, 2000).mapToObj(String::valueOf).collect(Collectors.joining("\n"));
		assertThat(withInput(numbers, "call", "shop.Stock.add").out().lines()).hasSize(2000).endsWith("1999000");
	}

	@Test
	void sendsValuesBeforeTheItemsOfAChannel() {
		assertPrints(withInput("tea\n\"milk\"", "call", "shop.Stock.label", "a "), "a tea", "a milk");
	}

	@Test
	void learnsTheOutcomeOfAOneWayCall() {
		assertPrints(run("call", "shop.Stock.touch", "tea"));
		assertThat(run("call", "shop.Stock.touch", "coffee").status()).isEqualTo(1);
	}

	@Test
	void payloadsMayNeedSeveralFrames() throws IOException {
		byte[] content = "0123456789".repeat(30_000).getBytes();
		Path file = Files.write(directory.resolve("content"), content);
		String response = run("call", "shop.Stock.repeat", "@" + file, "2").out().strip();
		assertThat(Base64.getDecoder().decode(response)).hasSize(2 * content.length).startsWith(content);
	}

	@Test
	void failureIsOneLineWithoutEscapeSequences() {
		CommandRun failed = run("call", "shop.Stock.count", "coffee");
		assertThat(failed.status()).isEqualTo(1);
		assertThat(failed.out()).isEmpty();
		assertThat(failed.err()).startsWith("rpcnet: NOT_FOUND: There is no \\u001B[31m'coffee'. (request ")
			.hasLineCount(1);
		assertThat(run("call", "shop.Stock.count", "coffee", "--json").err())
			.startsWith("{\"status\":\"NOT_FOUND\",\"message\":\"There is no \\u001B[31m'coffee'.\"");
	}

	@Test
	void tokenHasThePermissionsOfACall() throws JOSEException {
		assertThat(run("call", "shop.Stock.clear", "item=tea", "count=0").err()).contains("PERMISSION_DENIED",
				"stock:write", "--token");
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
				new JWTClaimsSet.Builder().subject("ada")
					.claim("scope", "stock:write")
					.expirationTime(Date.from(Instant.now().plusSeconds(600)))
					.build());
		token.sign(new RSASSASigner(issuer));
		assertPrints(run("call", "shop.Stock.clear", "item=tea", "count=0", "--token", token.serialize()),
				"cleared tea");
		assertThat(run("call", "shop.Stock.clear", "item=tea", "count=0", "--token", "x").err())
			.contains("UNAUTHENTICATED");
	}

	@Test
	void looksAtTheNode() {
		assertThat(run().out()).contains("application  peer");
		assertThat(run("check").out()).contains("yes  Do all nodes respond?", "yes  Are all clocks synchronized?");
	}

	@Test
	void whenNodeRunsWithoutGossipThenCheckReportsThatItSawOnlyThatNode() {
		CommandRun check = run("check");
		assertThat(check.err()).startsWith("! Only application at 127.0.0.1:").contains("not a member of a cluster");
		assertThat(check.status()).isZero();
	}

	@Test
	void describesMethods() {
		assertThat(run("describe", "shop.Stock").out()).contains("watch(", ") -> stream of Level");
		assertThat(run("describe", "shop.Stock.count").out())
			.startsWith("count(item: string) -> int32  (idempotent)\n");
		assertThat(run("describe").out()).contains("shop.Stock", "rpcnet.Health");
	}

	@Test
	void showsBusinessErrorsWithTheirDetails() {
		assertThat(run("describe", "shop.Orders").out().lines()).startsWith("place() -> nothing",
				"  throws shop/closed { days: int32 }  (INVALID_ARGUMENT)");
		assertThat(run("call", "shop.Orders.place").err())
			.matches("rpcnet: INVALID_ARGUMENT shop/closed: Closed\\. \\{\"days\":2} \\(request \\w+\\)\n");
	}

	@Test
	void measuresMethodsThatMayBeRepeated() {
		assertThat(run("bench", "shop.Stock.clear", "item=tea", "count=0").err()).contains("add --yes");
		CommandRun measured = run("bench", "shop.Stock.count", "tea", "--rate", "250", "--duration", "200ms");
		assertThat(measured.out()).startsWith("50 of 50 calls succeeded").contains("p99 ");
	}

	@Test
	void whenAllCallsFailThenBenchShowsTheErrorInsteadOfLatencies() {
		CommandRun measured = run("bench", "shop.Stock.count", "coffee", "--duration", "20ms");
		assertThat(measured.out().lines()).containsExactly("0 of 2 calls succeeded", "2 failed: NOT_FOUND");
		assertThat(measured.err()).contains("First error: NOT_FOUND: There is no");
	}

	@Test
	void saysWhatIsWrongWithACall() {
		assertThat(run("call", "shop.Stock.cuont", "tea").err())
			.contains("no method 'shop.Stock.cuont'; shop.Stock has", "count");
		assertThat(run("call", "shop.Stok.count", "tea").err()).contains("the contract 'shop.Stok'", "rpcnet describe");
		assertThat(run("call", "shop.Stock.watch", "tea", "often").status()).isEqualTo(2);
	}

	@Test
	void saysWhichCertificateIsWrong() {
		String port = "127.0.0.1:" + node.getBean(RpcServer.class).address().getPort();
		String authority = directory.resolve("ca.pem").toString();
		assertThat(CommandRun.of("describe", "--to", port, "--ca", authority).err()).contains("none was specified",
				"--certificate");
		assertThat(CommandRun
			.of("describe", "--to", port, "--certificate", directory.resolve("cert.pem").toString(), "--key",
					directory.resolve("key.pem").toString())
			.err()).contains("not trusted", "--ca", "RPCNET_DEV_DIRECTORY");
	}

	@Test
	void namesTheCauseOfARejectedCertificate() {
		X509Bundle valid = certificates.node("ada");
		assertThat(callAs(certificates.expired("ada"))).contains("'CN=ada'", "has expired").doesNotContain("Warning");
		assertThat(callAs(certificates.notYetValid("ada"))).contains("is not valid until");
		assertThat(callAs(valid.getCertificatePathPEM() + certificates.node("bob").getPrivateKeyPEM()))
			.contains("does not belong to the certificate");
		// The JDK accepts Ed25519, but BoringSSL does not
		assertThat(callAs(certificates.ed25519("ada"))).matches("(?s)|.*does not accept client certificates with Ed.*");
	}

	private static String callAs(X509Bundle client) {
		return callAs(client.getCertificatePathPEM() + client.getPrivateKeyPEM());
	}

	private static String callAs(String pem) {
		try {
			return CommandRun
				.of("call", "shop.Stock.count", "tea", "--timeout", "1m", "--to",
						"127.0.0.1:" + node.getBean(RpcServer.class).address().getPort(), "--ca",
						directory.resolve("ca.pem").toString(), "--certificate",
						Files.writeString(directory.resolve("client.pem"), pem).toString())
				.err();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Test
	void verboseOutputShowsTlsButNoSecrets() {
		CommandRun run = run("call", "shop.Stock.count", "tea", "-v", "--token", "s3cret", "-H", "text/x.key: s3cret");
		assertThat(run.err())
			.contains("* TLS: TLSv1.3", "host name verified", "* Server certificate: 'CN=node'",
					"* Metadata: text/x.key")
			.doesNotContain("s3cret");
	}

	@Test
	void authorityIsAnAliasOfCa() {
		CommandRun run = CommandRun.of("call", "shop.Stock.count", "tea", "--timeout", "60", "--to",
				"127.0.0.1:" + node.getBean(RpcServer.class).address().getPort(), "--authority",
				directory.resolve("ca.pem").toString(), "--certificate", directory.resolve("cert.pem").toString(),
				"--key", directory.resolve("key.pem").toString());
		assertPrints(run, "3");
	}

	@Test
	void reportsAnUnresponsivePort() throws IOException {
		try (ServerSocket unresponsive = new ServerSocket(0, 1, node.getBean(RpcServer.class).address().getAddress())) {
			CommandRun failed = CommandRun.of("describe", "--plain", "--timeout", "400ms", "--to",
					"127.0.0.1:" + unresponsive.getLocalPort());
			assertThat(failed.err()).contains("does not respond", "gossip");
			assertThat(failed.status()).isEqualTo(1);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ StockService.class, Orders.class, EarlierPriceService.class, PriceService.class })
	static class Shop {

	}

	@RpcService
	@RpcContract(name = "shop.Orders")
	public static class Orders {

		public void place() throws ClosedException {
			throw new ClosedException(2);
		}

	}

	@RpcError(type = "shop/closed")
	static class ClosedException extends Exception {

		private final int days;

		ClosedException(int days) {
			super("Closed.");
			this.days = days;
		}

		int getDays() {
			return this.days;
		}

	}

	@RpcContract(name = "shop.Prices")
	interface EarlierPrices {

		int of(String item);

	}

	@RpcContract(name = "shop.Prices", version = 2)
	interface Prices {

		int of(String item);

	}

	@RpcService
	static class EarlierPriceService implements EarlierPrices {

		@Override
		public int of(String item) {
			return 1;
		}

	}

	@RpcService
	static class PriceService implements Prices {

		@Override
		public int of(String item) {
			return 2;
		}

	}

}
