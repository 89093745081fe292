package io.rpcnet.security;

import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rsocket.Payload;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.CallIdentity;
import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.Voucher;
import io.rpcnet.internal.wire.WireErrors;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.service.RpcServerInterceptor;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the tokens of calls to attached workers. One director withholds all tokens by
 * default, and one relays them. The shop and the kiosk are attached. The shop verifies
 * the host name of the directors, and the kiosk trusts no director. Every node grants all
 * permissions to the certificates of directors.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WithheldTokensTests {

	private static final String DIRECTOR = "director.example.com";

	private static final String TRUSTING = "--rpcnet.security.directors=" + DIRECTOR;

	/** Replaces the verification of the host name. */
	private static final String BY_IDENTITY = "--rpcnet.client.ssl.peer-identities=" + DIRECTOR;

	private static final String RELAY_STEP = "Set 'rpcnet.director.withhold-tokens' to false on the directors";

	private static final Map<String, String> FORGED = Map.of(Voucher.MIME_TYPE,
			new Voucher("mallory", List.of("vault:open", "rpcnet:read"), List.of(), null, null).encode());

	/** The calls that workers have accepted. */
	private static final Queue<String> calls = new ConcurrentLinkedQueue<>();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.security.identities.[" + DIRECTOR + "]=*", "rpcnet.security.default-rule=permit",
				"rpcnet.client.timeout=30s");

	private static TestIssuer issuer;

	private static ConfigurableApplicationContext withholding;

	private static ConfigurableApplicationContext relaying;

	private static ConfigurableApplicationContext member;

	private static ConfigurableApplicationContext till;

	private static ConfigurableApplicationContext shop;

	private static volatile Principal lastCaller;

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
		withholding = director("withholding", "--rpcnet.client.token.relay=true");
		relaying = director("relaying", NodesExtension.seed(withholding), "--rpcnet.director.withhold-tokens=false",
				"--rpcnet.client.token.value=" + token("own"),
				"--rpcnet.client.contracts.[rpcnet.Node].token.relay=true");
		member = run(Worker.class, "member", NodesExtension.seed(withholding), TRUSTING, "--rpcnet.node.tags.safe=yes");
		String attach = "--rpcnet.node.attach-to=" + rpc(withholding) + "," + rpc(relaying);
		shop = run(Worker.class, "shop", attach, "--rpcnet.client.token.relay=true", "--rpcnet.node.tags.safe=yes");
		run(Worker.class, "kiosk", attach, BY_IDENTITY);
		till = run(Client.class, "till", "--rpcnet.cluster.enabled=false", "--rpcnet.client.token.relay=true",
				"--rpcnet.client.directors=" + rpc(withholding));
		for (ConfigurableApplicationContext director : List.of(withholding, relaying)) {
			await().atMost(SOON).until(() -> director.getBean(ClusterMembership.class).workers().all().size() == 3);
		}
	}

	@AfterAll
	static void stopIssuer() {
		issuer.close();
	}

	@BeforeEach
	void forgetCalls() {
		calls.clear();
	}

	private static ConfigurableApplicationContext director(String label, String... arguments) {
		List<String> all = new ArrayList<>(List.of("--rpcnet.node.role=director", "--rpcnet.director.forward=shop.*",
				"--rpcnet.director.attach.[*]=shop.Vault", TRUSTING));
		all.addAll(List.of(arguments));
		return run(Client.class, label, DIRECTOR, all);
	}

	private static ConfigurableApplicationContext run(Class<?> application, String label, String... arguments) {
		return run(application, label, label + ".example.com", List.of(arguments));
	}

	private static ConfigurableApplicationContext run(Class<?> application, String label, String certificate,
			List<String> arguments) {
		List<String> all = new ArrayList<>(List.of(issuer.settings()));
		all.addAll(List.of("--rpcnet.node.label=" + label, "--rpcnet.node.tags.name=" + label));
		all.addAll(arguments);
		return nodes.start(application, nodes.certificate(certificate), all.toArray(String[]::new));
	}

	private static String rpc(ConfigurableApplicationContext node) {
		return node.getBean(RpcServer.class).advertisedAddress();
	}

	/** Return a token that no node has verified yet. */
	private static String token(String name, String... permissions) {
		return issuer.token((claims) -> claims.subject(name)
			.jwtID(UUID.randomUUID().toString())
			.claim("scope", String.join(" ", permissions)));
	}

	private static Context as(String token) {
		Jwt unread = Jwt.withTokenValue(token).header("alg", "none").subject("user").build();
		return Context.of(ReactiveSecurityContextHolder.withAuthentication(new JwtAuthenticationToken(unread)));
	}

	private static Context at(String worker, String token) {
		return RpcContext.ofTags(Map.of("name", worker)).putInto(as(token));
	}

	private static Vault vault(String caller) {
		return (caller.equals("till") ? till : withholding).getBean(Vault.class);
	}

	/**
	 * Send a request with the certificate of a director, and a token in SETUP. If it is
	 * forwarded, the shop gets it.
	 */
	private static JsonNode send(ConfigurableApplicationContext to, BearerToken token, Map<String, String> entries,
			String route, String argument) {
		ByteBuf metadata = new RouteMetadata(route, 0, PayloadCodecs.JSON).encode("id", RouteMetadata.ANY_TIME, null,
				Map.of("name", "shop"), entries, entries.isEmpty() ? null : token,
				RouteMetadata.Destination.THIS_REGION);
		Payload request = DefaultPayload.create(argument.getBytes(StandardCharsets.UTF_8),
				ByteBufUtil.getBytes(metadata));
		Mono<ClientConnection> connection = withholding.getBean(ClientRuntime.class)
			.sockets()
			.get()
			.connect(rpc(to), null, null, token, (names) -> true);
		return Mono
			.usingWhen(connection, (open) -> open.requestResponse(request).map(WithheldTokensTests::read),
					(open) -> Mono.fromRunnable(open::dispose))
			.onErrorMap((failure) -> WireErrors.decode(failure, "id", false))
			.map(JsonMapper.shared()::readTree)
			.block(SOON);
	}

	private static String read(Payload response) {
		String json = response.getDataUtf8();
		response.release();
		return json;
	}

	private static void assertRejected(Runnable call, RpcStatus status, String message) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining(message)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	private static void assertOpenIsRejected(Context context, RpcStatus status, String message) {
		assertRejected(() -> vault("till").open().contextWrite(context).block(SOON), status, message);
	}

	@Test
	void certificateIsNoUserOnAWorkerThatLeavesTokensToItsDirector() {
		try (ConfigurableApplicationContext stall = nodes.start(Worker.class, nodes.certificate("stall.example.com"),
				"--rpcnet.node.attach-to=" + rpc(withholding), "--rpcnet.node.label=stall",
				"--rpcnet.node.tags.name=stall", "--rpcnet.security.identities.[job.example.com]=jobs:run")) {
			await().atMost(SOON).until(() -> withholding.getBean(ClusterMembership.class).workers().all().size() == 4);
			for (String caller : List.of("front", "job")) {
				run(Client.class, caller, "--rpcnet.cluster.enabled=false",
						"--rpcnet.client.directors=" + rpc(withholding))
					.getBean(Vault.class)
					.peek()
					.contextWrite(RpcContext.ofTags(Map.of("name", "stall"))::putInto)
					.block(SOON);
			}
			assertThat(calls).containsExactly("stall: peek by anonymous", "stall: peek by job.example.com");
			assertThat(stall.getBean(CallGate.class).hasIssuer()).isFalse();
		}
		await().atMost(SOON).until(() -> withholding.getBean(ClusterMembership.class).workers().all().size() == 3);
	}

	@Test
	void workerWhoseOwnMappingOfTokensWouldBeBypassedFailsToStart() {
		assertThatException()
			.isThrownBy(() -> run(Worker.class, "mapping", "--rpcnet.node.attach-to=" + rpc(withholding),
					"--spring.security.oauth2.resourceserver.jwt.authorities-claim-name=groups"))
			.havingRootCause()
			.withMessageContainingAll("Move them to the directors", "[unverified-tokens:attach-to]");
	}

	@Test
	void workerWithoutIssuerThatTrustsNoDirectorServesOpenMethodsButDoesNotRelay(CapturedOutput output) {
		try (ConfigurableApplicationContext worker = nodes.start(Worker.class, nodes.certificate("booth.example.com"),
				"--rpcnet.node.tags.name=booth", "--rpcnet.node.label=booth", "--rpcnet.client.token.relay=true",
				"--rpcnet.node.attach-to=" + rpc(withholding), BY_IDENTITY)) {
			await().atMost(SOON).until(() -> worker.getBean(RpcServer.class).connections() > 0);
			assertRejected(() -> vault("till").pass().contextWrite(at("booth", token("alice"))).block(SOON),
					RpcStatus.INTERNAL, "in the log of node 'booth'");
			assertThat(calls).containsExactly("booth: pass by anonymous");
			assertThat(output).contains(RELAY_STEP);
		}
		awaitDeparture("booth");
	}

	@ParameterizedTest
	@ValueSource(strings = { "audiences=stock", "issuer-uri=https://id.example.com/other" })
	void workerRejectsTheVoucherOfATokenThatIsNotMeantForIt(String property) {
		try (ConfigurableApplicationContext worker = nodes.start(Worker.class, nodes.certificate("stall.example.com"),
				"--rpcnet.node.label=stall", "--rpcnet.node.tags.name=stall",
				"--rpcnet.node.attach-to=" + rpc(withholding),
				"--spring.security.oauth2.resourceserver.jwt." + property)) {
			await().atMost(SOON).until(() -> worker.getBean(RpcServer.class).connections() > 0);
			assertOpenIsRejected(at("stall", token("alice", "vault:open")), RpcStatus.UNAUTHENTICATED,
					"The token is not accepted: it does not match");
		}
		awaitDeparture("stall");
	}

	private static void awaitDeparture(String name) {
		await().atMost(SOON)
			.until(() -> withholding.getBean(ClusterMembership.class).nodes().withTags(Map.of("name", name)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "till", "director" })
	void allInteractionsCarryTheCallerWithoutItsToken(String caller) {
		Vault vault = vault(caller);
		for (Flux<?> call : List.of(vault.open().flux(), vault.list(), vault.fill(Flux.just(1, 2)),
				vault.knock().flux())) {
			// The second call finds its token verified
			call.repeat(1).contextWrite(at("shop", token("alice", "vault:open"))).blockLast(SOON);
		}
		await().atMost(SOON).until(() -> calls.size() == 8);
		assertThat(calls).containsOnly("shop: open by alice", "shop: list by alice", "shop: fill by alice",
				"shop: knock by alice");
	}

	@Test
	void tokenInSetupIsWithheld() {
		send(withholding, BearerToken.of(token("alice")), Map.of(), "shop.Vault.peek", "");
		assertThat(calls).containsExactly("shop: peek by alice");
	}

	@Test
	void workerAppliesItsOwnRules() {
		assertOpenIsRejected(at("shop", token("alice", "vault:watch", "*")), RpcStatus.PERMISSION_DENIED,
				"'vault:open', which 'alice' does not have");
	}

	@Test
	void methodSecuritySeesTheAuthorities() {
		vault("till").audit().contextWrite(at("shop", token("alice", "vault:audit"))).block(SOON);
		assertRejected(() -> vault("till").audit().contextWrite(at("shop", token("alice"))).block(SOON),
				RpcStatus.PERMISSION_DENIED, "");
	}

	@Test
	void whenTokenIsInvalidThenNoMethodCanBeCalled() {
		Context invalid = at("shop", issuer.token((claims) -> claims.audience("other")));
		assertOpenIsRejected(invalid, RpcStatus.UNAUTHENTICATED, "The token is not accepted: The aud claim");
		assertRejected(() -> vault("till").peek().contextWrite(invalid).block(SOON), RpcStatus.UNAUTHENTICATED,
				"send a valid token, or none");
	}

	@Test
	void whenWorkerDoesNotTrustTheDirectorThenEvenOpenMethodsSayWhatToSet() {
		Context alice = at("kiosk", token("alice", "vault:open"));
		for (Mono<Void> call : List.of(vault("till").open(), vault("till").peek())) {
			assertRejected(() -> call.contextWrite(alice).block(SOON), RpcStatus.UNAUTHENTICATED,
					"'rpcnet.security.directors' does not list");
		}
		assertThat(calls).isEmpty();
	}

	@Test
	void whenWorkerWouldRelayAWithheldTokenThenTheCallFailsAndSaysWhatToSet(CapturedOutput output) {
		assertRejected(() -> vault("till").pass().contextWrite(at("shop", token("alice"))).block(SOON),
				RpcStatus.INTERNAL, "in the log of node 'shop'");
		assertThat(output).contains(RELAY_STEP);
		assertThat(calls).containsExactly("shop: pass by alice");
	}

	@Test
	void whenWorkerWouldRelayForTheAuthenticationOfAVoucherThenTheCallFails() {
		vault("till").peek().contextWrite(at("shop", token("alice"))).block(SOON);
		Mono<Void> call = shop.getBean(Peephole.class)
			.peek()
			.contextWrite(ReactiveSecurityContextHolder.withAuthentication((Authentication) lastCaller));
		assertThatException().isThrownBy(() -> call.block(SOON)).withMessageContaining(RELAY_STEP);
	}

	@Test
	void workerRelaysAnAnonymousCaller() {
		send(withholding, BearerToken.NOBODY, Map.of(), "shop.Vault.pass", "");
		assertThat(calls).last().isEqualTo("member: peek by anonymous");
	}

	@ParameterizedTest
	@ValueSource(strings = { "member", "shop" })
	void eachAttemptDecidesWhetherToWithhold(String failing) {
		Context alice = as(token("alice", "vault:open"));
		await().atMost(SOON).pollInSameThread().until(() -> {
			calls.clear();
			RpcContext any = RpcContext.builder().tag("safe", "yes").affinity(UUID.randomUUID().toString()).build();
			vault("director").visit(failing).contextWrite(any.putInto(alice)).block(SOON);
			return calls.size() > 1;
		});
		assertThat(calls).containsExactlyInAnyOrder("member: visit by alice with a token", "shop: visit by alice");
	}

	@Test
	void directorDoesNotPassOnTheVoucherOfACaller() {
		send(withholding, BearerToken.NOBODY, FORGED, "shop.Vault.peek", "");
		assertThat(calls).containsExactly("shop: peek by anonymous");
	}

	@Test
	void membersIgnoreVouchers() {
		assertRejected(() -> send(member, BearerToken.NOBODY, FORGED, "shop.Vault.open", ""), RpcStatus.UNAUTHENTICATED,
				"requires authentication");
		assertRejected(() -> send(relaying, BearerToken.NOBODY, FORGED, "rpcnet.Node.views", "\"node\""),
				RpcStatus.UNAUTHENTICATED, "requires authentication");
	}

	@Test
	void whenWithholdingIsDisabledThenWorkerGetsAndRelaysTheToken() {
		send(relaying, BearerToken.of(token("alice")), Map.of(), "shop.Vault.pass", "");
		assertThat(calls).containsExactly("shop: pass by alice with a token", "member: peek by alice with a token");
	}

	@Test
	void tokenOfTheDirectorReachesOnlyMembers() {
		await().atMost(SOON).untilAsserted(() -> {
			relaying.getBean(RpcBroadcast.class).call(Vault.class, Vault::peek).blockLast(SOON);
			assertThat(calls).containsOnly("member: peek by own with a token", "shop: peek by " + DIRECTOR,
					"kiosk: peek by " + DIRECTOR);
		});
	}

	@Test
	void listingNodesSendsNoTokenToAttachedWorkers() {
		BearerToken operator = BearerToken.of(token("operator", "rpcnet:read"));
		// On a busy machine, a node may need more than a second for its first response
		await().atMost(SOON)
			.untilAsserted(() -> assertThat(send(relaying, operator, Map.of(), "rpcnet.Node.views", "\"node\""))
				.map((answer) -> answer.at("/node/label").asString() + " " + answer.path("status").asString("OK"))
				.contains("kiosk UNAUTHENTICATED", "member OK", "shop OK"));
		assertThat(calls).containsOnly("member: view by operator with a token", "shop: view by operator");
	}

	@Test
	void typedClientsOfBuiltInContractsSendNoTokenToAttachedWorkers() {
		Context operator = as(token("operator", "rpcnet:read"));
		await().atMost(SOON).untilAsserted(() -> {
			relaying.getBean(RpcBroadcast.class)
				.call(Operations.class, (node) -> node.view("node"))
				.contextWrite(operator)
				.blockLast(SOON);
			assertThat(calls).containsOnly("member: view by operator with a token", "shop: view by operator");
		});
	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Vault.class, Operations.class })
	static class Client {

	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import(VaultService.class)
	@ImportRpcClients(types = Peephole.class)
	static class Worker {

		@Bean
		RpcServerInterceptor recorder(@Value("${rpcnet.node.label}") String label) {
			return (call, chain) -> {
				if (!call.route().startsWith("rpcnet.Catalog")) {
					calls.add("%s: %s by %s".formatted(label, call.method().getName(), describe(call.context())));
				}
				return chain.proceed();
			};
		}

		private static String describe(RpcContext context) {
			Principal caller = context.principal();
			lastCaller = caller;
			BearerToken token = ((Caller) CallIdentity.of(context)).token();
			return ((caller != null) ? caller.getName() : "anonymous")
					+ ((token != null && token.length() > 0) ? " with a token" : "");
		}

	}

	@RpcContract(name = "rpcnet.Node")
	interface Operations {

		Mono<JsonNode> view(String view);

	}

	@RpcContract(name = "shop.Vault")
	interface Peephole {

		Mono<Void> peek();

	}

	@RpcContract(name = "shop.Vault")
	interface Vault {

		@RequiresPermission("vault:open")
		Mono<Void> open();

		@RequiresPermission("vault:open")
		Flux<Integer> list();

		@RequiresPermission("vault:open")
		Flux<Integer> fill(Flux<Integer> coins);

		@RequiresPermission("vault:open")
		@RpcMethod(oneway = true)
		Mono<Void> knock();

		@RpcMethod(idempotent = true)
		Mono<Void> visit(String failing);

		Mono<Void> peek();

		Mono<Void> audit();

		/** Peek at the member on behalf of the caller. */
		Mono<Void> pass();

	}

	@RpcService
	static class VaultService implements Vault {

		@Value("${rpcnet.node.label}")
		private String label;

		@Autowired
		private Peephole peephole;

		@Override
		public Mono<Void> open() {
			return Mono.empty();
		}

		@Override
		public Flux<Integer> list() {
			return Flux.just(1, 2);
		}

		@Override
		public Flux<Integer> fill(Flux<Integer> coins) {
			return coins;
		}

		@Override
		public Mono<Void> knock() {
			return Mono.empty();
		}

		@Override
		public Mono<Void> visit(String failing) {
			return failing.equals(this.label) ? Mono.error(new RpcException(RpcStatus.UNAVAILABLE, "Closed."))
					: Mono.empty();
		}

		@Override
		public Mono<Void> peek() {
			return Mono.empty();
		}

		@Override
		public Mono<Void> pass() {
			return this.peephole.peek().contextWrite(RpcContext.ofTags(Map.of("name", "member"))::putInto);
		}

		@Override
		@PreAuthorize("hasAuthority('SCOPE_vault:audit')")
		public Mono<Void> audit() {
			return Mono.empty();
		}

	}

}
