package io.rpcnet.internal.security;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.security.AccessRulesAutoConfiguration;
import io.rpcnet.security.CallGateAutoConfiguration;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code AccessReport}.
 */
@ExtendWith(OutputCaptureExtension.class)
class AccessReportTests {

	private static final String ISSUER = "spring.security.oauth2.resourceserver.jwt.issuer-uri=https://id.example.com";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class, AccessRulesAutoConfiguration.class,
				CallGateAutoConfiguration.class));

	@Test
	void saysHowManyMethodsHaveARuleAndHowCallersAreKnown(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Ruled.class)
			.withPropertyValues(ISSUER, "rpcnet.security.identities.till=pay")
			.run((context) -> assertThat(output)
				.contains("1 of 2 methods", "tokens from https://id.example.com", "1 in 'rpcnet.security.identities'")
				.doesNotContain("WARN"));
	}

	@Test
	void methodSecurityIsCountedAndMustBeEnforced(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Blocking.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("[blocks, waits] of 'Blocking'", "[missing-access-rule:Blocking]"));
		this.contextRunner.withUserConfiguration(Blocking.class, Checked.class)
			.run((context) -> assertThat(output).contains("unless method security rejects the call (2 of 2 methods"));
	}

	@Test
	void issuerOfDevelopmentModeClosesNothing(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Open.class)
			.withBean(LocalIssuer.class, () -> new LocalIssuer("local", () -> null, List.of()))
			.run((context) -> assertThat(output).contains("any caller that can connect",
					"tokens from development mode"));
	}

	@Test
	void warnsOfRulesThatAreNotEnforced(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Ruled.class)
			.withPropertyValues(ISSUER, "rpcnet.security.enforce=false")
			.run((context) -> assertThat(output).contains("'rpcnet.security.enforce'"));
	}

	@Test
	void warnsOfMethodsThatReactiveMethodSecurityCannotCheck(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(ReactivelyChecked.class, Blocking.class)
			.run((context) -> assertThat(output).contains("[Blocking.blocks]", "@EnableMethodSecurity"));
	}

	@RpcContract(name = "Ruled")
	@RpcService
	public static class Ruled {

		@RequiresPermission("pay")
		public String pay() {
			return "paid";
		}

		public String look() {
			return "seen";
		}

	}

	@RpcContract(name = "Open")
	@RpcService
	public static class Open {

		public String look() {
			return "seen";
		}

	}

	@RpcContract(name = "Blocking")
	@RpcService
	public static class Blocking {

		@PreAuthorize("hasRole('ADMIN')")
		public String blocks() {
			return "done";
		}

		@PreAuthorize("hasRole('ADMIN')")
		public Mono<String> waits() {
			return Mono.just("done");
		}

	}

	@EnableMethodSecurity
	static class Checked {

	}

	@EnableReactiveMethodSecurity
	static class ReactivelyChecked {

	}

}
