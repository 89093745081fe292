package io.rpcnet.internal.security;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.security.RawCaller;
import io.rpcnet.security.TestIssuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for rules from annotations and settings, and for their effect on calls.
 */
class AccessRulesTests {

	private static TestIssuer issuer;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
	}

	@AfterAll
	static void stop() {
		issuer.close();
	}

	private ConfigurableApplicationContext start(Class<?> service, String... settings) {
		return run(service, true, settings);
	}

	private ConfigurableApplicationContext run(Class<?> service, boolean issued, String... settings) {
		List<String> arguments = new ArrayList<>(Arrays.asList(settings));
		if (issued) {
			arguments.addAll(List.of(issuer.settings()));
		}
		return this.nodes.start(Application.class, (builder) -> builder.sources(service),
				arguments.toArray(String[]::new));
	}

	private static String call(ConfigurableApplicationContext server, String method, String token) {
		try (RawCaller caller = RawCaller.connect(server, token)) {
			return caller.call("rules." + method, null, "");
		}
	}

	@Test
	@Tag("slow")
	void withoutARuleEverybodyMayCallWhateverHeSends() {
		ConfigurableApplicationContext server = run(OpenService.class, false);
		assertThat(call(server, "Open.free", null)).isEqualTo("1");
		assertThat(call(server, "Open.free", "garbage")).isEqualTo("1");
	}

	@Test
	void whenTheApplicationHasAnIssuerThenAnonymousCallersAreToldOfTheDefaultRule() {
		ConfigurableApplicationContext server = start(OpenService.class);
		assertThat(call(server, "Open.free", issuer.token())).isEqualTo("1");
		assertThat(call(server, "Open.free", null)).isEqualTo("UNAUTHENTICATED");
		try (RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.refusal("rules.Open.free", null)).contains("'rpcnet.security.default-rule' to 'permit'");
		}
	}

	@Test
	@Tag("slow")
	void nearestRuleCounts() {
		ConfigurableApplicationContext server = start(RuledService.class);
		assertThat(call(server, "Ruled.ofClass", issuer.token("class"))).isEqualTo("1");
		assertThat(call(server, "Ruled.ofClass", issuer.token("contract"))).isEqualTo("PERMISSION_DENIED");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("class"))).isEqualTo("PERMISSION_DENIED");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("a", "c"))).isEqualTo("1");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("a"))).isEqualTo("PERMISSION_DENIED");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("b", "c"))).isEqualTo("PERMISSION_DENIED");
	}

	@Test
	void settingsStandInPlaceOfAnnotations() {
		ConfigurableApplicationContext server = start(RuledService.class,
				"--rpcnet.security.contracts.[rules.Ruled].permissions=set",
				"--rpcnet.security.contracts.rulesruled.methods.of-method.permissions=x,y");
		assertThat(call(server, "Ruled.ofClass", issuer.token("set"))).isEqualTo("1");
		assertThat(call(server, "Ruled.ofClass", issuer.token("class"))).isEqualTo("PERMISSION_DENIED");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("x", "y"))).isEqualTo("1");
		assertThat(call(server, "Ruled.ofMethod", issuer.token("x"))).isEqualTo("PERMISSION_DENIED");
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "permit,1,1", "authenticated,UNAUTHENTICATED,1", "deny,PERMISSION_DENIED,PERMISSION_DENIED" })
	void defaultRuleHoldsForTheRest(String rule, String nobody, String known) {
		ConfigurableApplicationContext server = start(OpenService.class, "--rpcnet.security.default-rule=" + rule);
		assertThat(call(server, "Open.free", null)).isEqualTo(nobody);
		assertThat(call(server, "Open.free", issuer.token())).isEqualTo(known);
		try (RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("rpcnet.Health.health", null, "")).contains("\"healthy\":true");
		}
	}

	@Test
	@Tag("slow")
	void whenAnyMethodHasARuleThenTheOthersWantToKnowWhoCalls() {
		ConfigurableApplicationContext server = start(OpenService.class,
				"--rpcnet.security.contracts.[rules.Open].methods.kept.permissions=keep");
		assertThat(call(server, "Open.free", null)).isEqualTo("UNAUTHENTICATED");
		assertThat(call(server, "Open.free", issuer.token())).isEqualTo("1");
	}

	@Test
	void whenRulesAreNotEnforcedThenCallsAreLetInAndTold() {
		ConfigurableApplicationContext server = start(RuledService.class, "--rpcnet.security.enforce=false");
		assertThat(call(server, "Ruled.ofClass", issuer.token("other"))).isEqualTo("1");
		assertThat(call(server, "Ruled.ofClass", "garbage")).isEqualTo("1");
		assertThat(refusals(server, "permission_denied", "false")).isOne();
		assertThat(refusals(server, "unauthenticated", "false")).isOne();
	}

	private static double refusals(ConfigurableApplicationContext server, String type, String enforced) {
		return server.getBean(MeterRegistry.class)
			.get("rpc.refusals")
			.tags("service", "rules.Ruled", "method", "ofClass", "type", type, "enforced", enforced)
			.counter()
			.count();
	}

	@Test
	void rejectionsAreAudited() {
		ConfigurableApplicationContext server = start(RuledService.class);
		assertThat(call(server, "Ruled.ofClass", issuer.token("other"))).isEqualTo("PERMISSION_DENIED");
		assertThat(refusals(server, "permission_denied", "true")).isOne();
		AuditEventRepository events = server.getBean(AuditEventRepository.class);
		Awaitility.await().until(() -> !events.find("alice", null, "RPC_CALL_REFUSED").isEmpty());
		AuditEvent event = events.find("alice", null, "RPC_CALL_REFUSED").get(0);
		assertThat(event.getData()).containsEntry("route", "rules.Ruled.ofClass")
			.containsEntry("status", "PERMISSION_DENIED")
			.containsEntry("enforced", true);
	}

	@Test
	void whenNobodyCouldCallThenTheStartFails() {
		assertThatThrownBy(() -> run(RuledService.class, false)).rootCause()
			.isInstanceOf(FailureAnalyzedException.class)
			.hasMessageContaining("'rules.Ruled.ofClass'");
	}

	@Test
	@Tag("slow")
	void whenARuleIsForNoMethodThenTheStartFails() {
		assertThatThrownBy(
				() -> start(OpenService.class, "--rpcnet.security.contracts.[rules.Open].methods.fee.permissions=a"))
			.rootCause()
			.hasMessageContaining("'free'");
		assertThatThrownBy(() -> start(OpenService.class, "--rpcnet.security.contracts.[rules.Opened].permissions=a"))
			.rootCause()
			.hasMessageContaining("'rules.Open'");
	}

	@Test
	void whenAPatternLosesItsStarThenTheStartFails() {
		assertThatThrownBy(
				() -> start(OpenService.class, "--rpcnet.security.identities.*.shop.example.com=compute:execute"))
			.rootCause()
			.hasMessageContaining("'*.shop.example.com'");
	}

	@RpcContract(name = "rules.Open")
	interface Open {

		int free();

		int kept();

	}

	@RpcService
	static class OpenService implements Open {

		@Override
		public int free() {
			return 1;
		}

		@Override
		public int kept() {
			return 1;
		}

	}

	@RpcContract(name = "rules.Ruled")
	@RequiresPermission("contract")
	interface Ruled {

		int ofClass();

		@RequiresPermission(value = "a", anyOf = { "b", "c" })
		int ofMethod();

	}

	@RpcService
	@RequiresPermission("class")
	static class RuledService implements Ruled {

		@Override
		public int ofClass() {
			return 1;
		}

		@Override
		public int ofMethod() {
			return 1;
		}

	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		AuditEventRepository auditEvents() {
			return new InMemoryAuditEventRepository();
		}

		@Bean
		MeterRegistry meters() {
			return new SimpleMeterRegistry();
		}

	}

}
