package io.rpcnet.internal.security;

import java.util.List;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.oauth2.jwt.Jwt;

import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.security.AccessRulesAutoConfiguration;
import io.rpcnet.security.CallGateAutoConfiguration;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FilterChainCallers}.
 */
@ExtendWith(OutputCaptureExtension.class)
class FilterChainCallersTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class, AccessRulesAutoConfiguration.class,
				CallGateAutoConfiguration.class))
		.withUserConfiguration(AccessReportTests.Ruled.class)
		.withBean(LocalIssuer.class, () -> new LocalIssuer("local", () -> null, List.of()))
		.withPropertyValues("rpcnet.server.ssl.enabled=false");

	@ParameterizedTest
	@CsvSource({ "SCOPE_openid,principal-claim-name=sub,1", "SCOPE_pay,principal-claim-name=sub,0",
			"SCOPE_openid,authorities-claim-name=scope,0" })
	void warnsOnceIfOnlyTheFilterChainIgnoresPermissions(String authority, String property, int warnings,
			CapturedOutput output) {
		Jwt token = Jwt.withTokenValue("token").header("alg", "RS256").claim("permissions", List.of("pay")).build();
		this.contextRunner.withPropertyValues(JwtProperties.PREFIX + "." + property).run((context) -> {
			FilterChainCallers callers = new FilterChainCallers(null, context.getBean(CallGate.class));
			callers.of(new TestingAuthenticationToken("ada", token, authority));
			callers.of(new TestingAuthenticationToken("bob", token, authority));
		});
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains("'permissions' claim"))
			.hasSize(warnings);
	}

}
