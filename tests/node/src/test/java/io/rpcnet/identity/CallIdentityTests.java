package io.rpcnet.identity;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.context.ContextRegistry;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Hooks;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.identity.Tokens.Kind;
import io.rpcnet.identity.Visit.Bridge;
import io.rpcnet.identity.Visit.Seen;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a call runs as its caller while the calls of two users overlap. Ada's
 * handler waits for a signal, which Bob's call may give. {@code -Didentity.seed} draws
 * other combinations.
 */
class CallIdentityTests {

	private static final long SEED = Long.getLong("identity.seed", 1);

	private static final int COMBINATIONS = Integer.getInteger("identity.combinations", 300);

	private static final List<String> STYLES = List.of("blocking", "future", "mono", "stream", "channel", "oneWay",
			"failing");

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static ConfigurableApplicationContext plain;

	private static ConfigurableApplicationContext intercepted;

	@BeforeAll
	static void start() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", Visit.tenant);
		plain = Shop.start(nodes, Shop.Plain.class);
		intercepted = Shop.start(nodes, Shop.Intercepted.class);
	}

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@AfterAll
	static void stop() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	static Stream<Arguments> combinations() {
		Random random = new Random(SEED);
		Stream<Arguments> drawn = IntStream.range(0, COMBINATIONS)
			.mapToObj((i) -> Arguments.of("seed " + SEED, Row.draw(random)));
		Row base = new Row(Entry.CLIENT, "mono", Signaller.OWN, Bridge.CALLBACKS, Kind.PLAIN, false, false,
				Relay.THREAD);
		return Stream.concat(Stream.of(
				Arguments.of("guarded field", base.with(Entry.CLIENT, "stream", Signaller.HANDLER, Bridge.SINK)),
				Arguments.of("tenant of a filter",
						new Row(Entry.RPC, "blocking", Signaller.OWN, Bridge.SINK, Kind.PLAIN, true, false,
								Relay.AUTO)),
				Arguments.of("one dispatch", base.with(Entry.RPC, "oneWay", Signaller.TIMER, Bridge.SINK)),
				Arguments.of("batch, auto",
						new Row(Entry.CLIENT, "mono", Signaller.STAGE, Bridge.CALLBACKS, Kind.PLAIN, false, false,
								Relay.AUTO)),
				Arguments.of("batch, explicit",
						new Row(Entry.CLIENT, "mono", Signaller.STAGE, Bridge.CALLBACKS, Kind.PLAIN, false, false,
								Relay.EXPLICIT)),
				Arguments.of("joined future", base.with(Entry.CLIENT, "future", Signaller.JOIN, Bridge.ALL_OF)),
				Arguments.of("converter", new Row(Entry.RPC, "blocking", Signaller.OWN, Bridge.SINK, Kind.CUSTOM, false,
						false, Relay.THREAD))),
				drawn);
	}

	@ParameterizedTest(name = "{0}: {1}")
	@MethodSource("combinations")
	void callRunsAsItsCaller(String name, Row row) {
		if (row.relay().auto) {
			Hooks.enableAutomaticContextPropagation();
		}
		Visit ada = new Visit(row.bridge(), row.relay().explicit);
		Visit bob = new Visit(Bridge.CALLBACKS, false);
		if (row.signaller() == Signaller.OWN) {
			ada.signal();
		}
		CompletableFuture<String> response = CompletableFuture.supplyAsync(() -> order(row, ada),
				(task) -> new Thread(task).start());
		if (row.signaller() != Signaller.OWN) {
			// A call that fails early never waits
			response.whenComplete((text, failure) -> {
				if (!"paid".equals(text)) {
					ada.waiting.completeExceptionally(new AssertionError(text, failure));
				}
			});
			assertThat(ada.waiting).succeedsWithin(SOON);
			signal(row, ada, bob);
		}
		assertThat(response).succeedsWithin(SOON).asString().contains(row.expectedResponse());
		assertThat(ada.charged).succeedsWithin(SOON);
		SoftAssertions.assertSoftly((softly) -> {
			softly.assertThat(ada.charged.join()).as("relayed user").isEqualTo(row.expectedCharge());
			softly.assertThat(ada.seen).containsKeys(row.expectedCode());
			ada.seen.forEach((code, seen) -> softly.assertThat(seen).as(code).isEqualTo(row.expected(code, ada)));
			bob.seen.forEach((code, seen) -> softly.assertThat(seen)
				.as("Bob's thread after the signal")
				.isEqualTo(new Seen("bob", null, "bobs", "bobs", "bob", bob.requestId, bob.requestId)));
			if (row.entry() == Entry.RPC && row.isBlocking()) {
				softly.assertThat(ada.dispatches).as("dispatches").hasValue(1);
			}
			softly.assertThat(Shop.takeLeftovers()).as("values left on request threads").isEmpty();
		});
	}

	private static String order(Row row, Visit visit) {
		ConfigurableApplicationContext shop = row.intercepted() ? intercepted : plain;
		String token = Tokens.of("ada", row.token());
		String tenant = row.hasTenant() ? "acme" : null;
		if (row.entry() == Entry.CLIENT) {
			return Tokens.as(token, () -> shop.getBean(Shop.Front.class).order(row.style(), visit, tenant));
		}
		String path = ((row.entry() == Entry.RPC) ? "/rpc/identity.Orders/v1/" : "/order/") + row.style();
		HttpResponse<String> response = post(shop, path, visit, "Authorization", "Bearer " + token, "X-Tenant", tenant,
				"X-Visit", visit.id);
		return (response.statusCode() == 202) ? "paid" : response.body();
	}

	private static String order(ConfigurableApplicationContext shop, String style, String token) {
		return Tokens.as(token, () -> shop.getBean(Shop.Front.class).order(style, signalled(), null));
	}

	private static Visit signalled() {
		Visit visit = new Visit(Bridge.CALLBACKS, false);
		visit.signal();
		return visit;
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext shop, String path, Visit visit,
			String... headers) {
		return Requests.post(shop, path, "{\"ticket\":{\"visit\":\"%s\"}}".formatted(visit.id), headers);
	}

	private static void signal(Row row, Visit ada, Visit bob) {
		if (row.signaller() == Signaller.TIMER) {
			Schedulers.parallel().schedule(ada::signal, 1, TimeUnit.MILLISECONDS);
			return;
		}
		HttpResponse<String> response = Requests.post(row.intercepted() ? intercepted : plain,
				"/rpc/identity.Orders/v1/signal",
				"{\"own\":\"%s\",\"other\":\"%s\",\"way\":\"%s\"}".formatted(bob.id, ada.id, row.signaller()),
				"Authorization", "Bearer " + Tokens.of("bob", Kind.PLAIN), "X-Tenant", "bobs");
		assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
	}

	@ParameterizedTest
	@EnumSource(names = { "PLAIN", "SUBCLASS", "CUSTOM", "ERASED" })
	void changeToAuthenticationDoesNotReachTheNextCallWithTheSameToken(Kind kind) {
		String token = Tokens.of("eve", kind);
		order(plain, "blocking", token);
		Visit next = signalled();
		Tokens.as(token, () -> plain.getBean(Shop.Front.class).order("blocking", next, null));
		assertThat(next.seen.get("handler").details()).isNull();
		assertThat(next.seen.get("serializer").details()).isEqualTo(next.id);
	}

	@Test
	void userWhomTheConverterRejectsIsUnauthenticatedLikeInAController() {
		String token = Tokens.of("ada", Kind.DISABLED);
		try (ConfigurableApplicationContext guarded = Shop.start(nodes, Shop.Plain.class,
				"--rpcnet.security.default-rule=authenticated")) {
			assertThat(post(guarded, "/order/blocking", signalled(), "Authorization", "Bearer " + token).statusCode())
				.isEqualTo(401);
			assertThat(order(guarded, "blocking", token))
				.contains("the application has rejected the token or its user");
		}
	}

	@Test
	void boundTokenWithoutProofIsRejectedWithTheValueThatRelayNeeds() {
		String token = Tokens.bound("ada", Kind.CUSTOM, "A".repeat(43));
		assertThat(post(plain, "/rpc/identity.Orders/v1/blocking", signalled(), "Authorization", "Bearer " + token)
			.statusCode()).isEqualTo(401);
		assertThat(order(plain, "blocking", token)).contains("'rpcnet.security.dpop-without-proof' to 'rpc-only'");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenSpringSecurityErasesTheTokenThenWarningNamesTheConverterOnce(CapturedOutput output) {
		for (int i = 0; i < 2; i++) {
			Visit visit = signalled();
			post(plain, "/rpc/identity.Orders/v1/blocking", visit, "Authorization",
					"Bearer " + Tokens.of("ada", Kind.ERASED));
			assertThat(visit.charged).succeedsWithin(SOON).isEqualTo("nobody");
		}
		assertThat(output).containsOnlyOnce("the JWT converter 'tokens' (%s)".formatted(Tokens.class.getName()));
	}

	enum Entry {

		CLIENT, RPC, CONTROLLER

	}

	/**
	 * What signals Ada's handler: its own thread, a timer, or some code of Bob's call.
	 */
	enum Signaller {

		OWN, TIMER, HANDLER, STAGE, JOIN

	}

	enum Relay {

		THREAD(false, false), AUTO(true, false), EXPLICIT(false, true), EXPLICIT_AND_AUTO(true, true);

		final boolean auto;

		final boolean explicit;

		Relay(boolean auto, boolean explicit) {
			this.auto = auto;
			this.explicit = explicit;
		}

	}

	record Row(Entry entry, String style, Signaller signaller, Bridge bridge, Kind token, boolean hasTenant,
			boolean intercepted, Relay relay) {

		static Row draw(Random random) {
			Row row = new Row(pick(random, Entry.values()), STYLES.get(random.nextInt(STYLES.size())),
					pick(random, Signaller.values()), pick(random, Bridge.values()),
					pick(random, Kind.PLAIN, Kind.SUBCLASS, Kind.CUSTOM), random.nextBoolean(), random.nextBoolean(),
					pick(random, Relay.values()));
			// HTTP has no channels
			return (row.entry == Entry.RPC && row.style.equals("channel")) ? draw(random) : row;
		}

		@SafeVarargs
		private static <T> T pick(Random random, T... values) {
			return values[random.nextInt(values.length)];
		}

		Row with(Entry entry, String style, Signaller signaller, Bridge bridge) {
			return new Row(entry, style, signaller, bridge, this.token, this.hasTenant, this.intercepted, this.relay);
		}

		boolean isBlocking() {
			return this.style.equals("blocking") || this.style.equals("oneWay");
		}

		String expectedResponse() {
			return this.style.equals("failing") ? "declined" : "paid";
		}

		String[] expectedCode() {
			String last = switch (this.style) {
				case "oneWay" -> "handler";
				case "failing" -> "mapper";
				default -> "serializer";
			};
			return new String[] { "deserializer", "validator", "handler", last };
		}

		Seen expected(String code, Visit visit) {
			boolean afterHandler = List.of("serializer", "mapper", "operator of interceptor").contains(code);
			boolean ofInterceptor = this.intercepted && !code.equals("interceptor");
			String tenant = (this.hasTenant && (this.entry == Entry.RPC || ofInterceptor)) ? "acme" : null;
			return new Seen("ada", afterHandler ? visit.id : null, tenant, tenant, null, visit.requestId,
					visit.requestId);
		}

		/**
		 * The downstream service sees Ada, unless the call has only the signalling thread
		 * to go by. It then fails if that thread has a user, or has lost one.
		 */
		String expectedCharge() {
			boolean future = this.style.equals("future");
			if (this.relay.explicit || isBlocking() || (this.signaller == Signaller.OWN && future)) {
				return "ada";
			}
			if (this.relay.auto && !future) {
				// Reactor restores the context of the first subscriber of a cache
				return (this.bridge == Bridge.CACHE && this.signaller != Signaller.OWN)
						? ((this.signaller == Signaller.JOIN) ? "failure" : "nobody") : "ada";
			}
			return switch (this.signaller) {
				case OWN -> (this.bridge == Bridge.CALLBACKS) ? "failure" : "ada";
				case TIMER -> "nobody";
				default -> "failure";
			};
		}

	}

}
