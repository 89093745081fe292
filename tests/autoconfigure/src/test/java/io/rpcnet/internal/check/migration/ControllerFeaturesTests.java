package io.rpcnet.internal.check.migration;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.security.Principal;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.service.RpcExceptionMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for {@link ControllerFeatures}.
 */
class ControllerFeaturesTests {

	private static final String SERVICE = AccountController.class.getName();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.warnings.ignore=controller-feature");

	@Test
	void forgeableIdentitiesAndSkippedBindersAreErrors() {
		assertThat(findings(AccountController.class)).extracting(Finding::subject, Finding::severity)
			.containsExactlyInAnyOrder(tuple("Accounts/AuthenticationPrincipal", Severity.ERROR),
					tuple("Accounts/RequestAttribute", Severity.ERROR), tuple("Accounts/Jwt", Severity.ERROR),
					tuple(SERVICE + "/InitBinder", Severity.ERROR),
					tuple(SERVICE + "/ExceptionHandler", Severity.WARNING));
	}

	@Test
	void acceptsExceptionHandlerBesideAMapper() {
		assertThat(findings(AccountController.class, Mapped.class)).extracting(Finding::subject)
			.contains(SERVICE + "/InitBinder")
			.doesNotContain(SERVICE + "/ExceptionHandler");
	}

	@Test
	void ignoringOneFeatureKeepsTheOthers() {
		this.nodes.properties("rpcnet.warnings.ignore=controller-feature:Accounts/RequestAttribute");
		assertThatRuntimeException().isThrownBy(() -> findings(AccountController.class))
			.havingRootCause()
			.withMessageContaining(
					"@AuthenticationPrincipal has no effect on RPC calls at the parameter 'user' of 'Accounts.find'")
			.withMessageNotContaining("@RequestAttribute");
	}

	@Test
	void headerParameterIsAnErrorOnlyInAController() {
		assertThat(findings(OrderService.class)).extracting(Finding::severity).containsExactly(Severity.WARNING);
		assertThatRuntimeException().isThrownBy(() -> findings(OrderController.class))
			.withStackTraceContaining("[caller-chosen-parameter:Orders]");
	}

	private List<Finding> findings(Class<?>... beans) {
		return new ControllerFeatures()
			.check(new ApplicationView(this.nodes.start(Application.class, (builder) -> builder.sources(beans))));
	}

	@EnableAutoConfiguration
	static class Application {

	}

	static class Mapped {

		@Bean
		RpcExceptionMapper mapper() {
			return (failure) -> null;
		}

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

	interface Orders {

		@PostMapping("/cancel")
		void cancel(@RequestHeader String user);

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public void cancel(String user) {
		}

	}

	@RpcService
	@RestController
	static class OrderController extends OrderService {

	}

}
