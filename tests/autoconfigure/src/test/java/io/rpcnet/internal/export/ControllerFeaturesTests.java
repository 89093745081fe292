package io.rpcnet.internal.export;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.security.Principal;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestParam;

import io.rpcnet.RpcService;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.lifecycle.WarningProperties;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ControllerFeatures}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ControllerFeaturesTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.ssl.enabled=false")
		.withUserConfiguration(AccountController.class);

	@Test
	void warnsAboutParametersThatTheCallerChooses(CapturedOutput output) {
		this.contextRunner.run((context) -> assertThat(output)
			.containsOnlyOnce(
					"@AuthenticationPrincipal has no effect on RPC calls at the parameter 'user' of 'Accounts.find'")
			.contains("any caller chooses", "'tenant' of", "'token' of")
			.doesNotContain("'id' of", "'caller' of"));
	}

	@Test
	void warnsAboutMethodsThatOnlyControllersUse(CapturedOutput output) {
		this.contextRunner
			.run((context) -> assertThat(output).containsOnlyOnce("@InitBinder").containsOnlyOnce("@ExceptionHandler"));
	}

	@Test
	void acceptsExceptionHandlerBesideAMapper(CapturedOutput output) {
		this.contextRunner.withBean(RpcExceptionMapper.class, () -> (failure) -> null)
			.run((context) -> assertThat(output).contains("@InitBinder").doesNotContain("@ExceptionHandler"));
	}

	@Test
	void ignoringOneFeatureKeepsTheOthers(CapturedOutput output) {
		runIgnoring("controller-feature:Accounts/RequestAttribute");
		assertThat(output).contains("[controller-feature:Accounts/AuthenticationPrincipal]")
			.doesNotContain("@RequestAttribute");
	}

	@Test
	void ignoringTheContractSilencesAllItsFeatures(CapturedOutput output) {
		runIgnoring("controller-feature:Accounts");
		assertThat(output).contains("@InitBinder").doesNotContain("[controller-feature:Accounts");
	}

	private void runIgnoring(String id) {
		new StartupWarnings(new WarningProperties(List.of(id), false))
			.run(() -> this.contextRunner.withPropertyValues("rpcnet.warnings.ignore=" + id)
				.run((context) -> assertThat(context).hasNotFailed()));
	}

	@Retention(RetentionPolicy.RUNTIME)
	@AuthenticationPrincipal
	@interface CurrentUser {

	}

	interface Accounts {

		void find(@CurrentUser String user, String tenant, Jwt token, String id, Principal caller);

	}

	@RpcService
	static class AccountController implements Accounts {

		@Override
		public void find(String user, @RequestAttribute String tenant, Jwt token, @RequestParam String id,
				Principal caller) {
		}

		@InitBinder
		void restrict() {
		}

		@ExceptionHandler
		void handle(IllegalStateException failure) {
		}

	}

}
