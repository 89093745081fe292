package io.rpcnet.security;

import java.math.BigDecimal;

import jakarta.annotation.security.PermitAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.RootClassFilter;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.access.annotation.Secured;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authorization.AuthenticatedAuthorizationManager;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the check that an application with a security filter chain protects each
 * exported method.
 */
class ExportedControllerTests {

	@Test
	void ruleOnOneMethodDoesNotCoverTheOthers() {
		assertThatRuntimeException().isThrownBy(() -> start(HalfRuledShop.class))
			.havingRootCause()
			.withMessageContainingAll("[closed] of 'Refunds'", "[bypassed-filter-chain:Refunds]",
					"default-rule: authenticated");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(classes = { Shop.class, OrderService.class, PartlySecuredShop.class })
	void methodWithoutARuleOrMethodSecurityPreventsStartup(Class<?> application) {
		assertThatRuntimeException().isThrownBy(() -> start(application))
			.havingRootCause()
			.withMessageContaining("[bypassed-filter-chain:");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(
			classes = { AnnotatedShop.class, UnenforcedRolesShop.class, FinalShop.class, WronglyAdvisedShop.class })
	void defaultRuleDoesNotExcuseMethodSecurityThatIsNotEnforced(Class<?> application) {
		assertThatRuntimeException()
			.isThrownBy(() -> start(application, "--rpcnet.security.default-rule=authenticated"))
			.havingRootCause()
			.withMessageContainingAll("[missing-access-rule:", "@EnableMethodSecurity", "must not be final");
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void converterOfTokensIsNotReportedAsLost(CapturedOutput output) {
		start(ConvertingShop.class, "--rpcnet.security.default-rule=authenticated");
		assertThat(output).contains("Converter 'amounts'").doesNotContain("Converter 'users'");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(classes = { SecuredShop.class, RolesShop.class, AdvisedShop.class })
	void methodSecurityOnEachMethodReplacesARule(Class<?> application) {
		assertThatNoException().isThrownBy(() -> start(application));
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "--rpcnet.security.default-rule=authenticated",
			"--rpcnet.security.contracts[Orders].permissions=clerk", "--rpcnet.warnings.ignore=bypassed-filter-chain" })
	void applicationThatHasDecidedStarts(String decision) {
		assertThatNoException().isThrownBy(() -> start(Shop.class, decision));
	}

	@Test
	void ruleOfAControllerDoesNotCoverItsMethodsWithoutAMapping() {
		assertThatRuntimeException().isThrownBy(() -> start(ArticleController.class))
			.satisfies((failure) -> WarningItems.assertReported(failure.getCause().getMessage(), """
					!Articles/remove  no request mapping
					!Articles/clear   no request mapping
					"""));
	}

	@Test
	@Tag("slow")
	void methodWithoutAMappingMayHaveARuleInThePropertiesOrBeAcknowledged() {
		assertThatNoException().isThrownBy(() -> start(ArticleController.class,
				"--rpcnet.security.contracts.Articles.methods.remove.permissions=write",
				"--rpcnet.warnings.ignore=missing-access-rule:Articles/clear"));
	}

	@Test
	@Tag("slow")
	void methodWithoutAMappingMayBeDeniedByDefault() {
		assertThatNoException().isThrownBy(() -> start(UnruledArticles.class, "--rpcnet.security.default-rule=deny"));
	}

	private static void start(Class<?> application, String... arguments) {
		new SpringApplicationBuilder(application)
			.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.server.address=127.0.0.1",
					"rpcnet.server.port=0", "rpcnet.server.ssl.enabled=false", "rpcnet.cluster.enabled=false",
					"spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:1/keys")
			.run(arguments)
			.close();
	}

	interface Orders {

		@GetMapping("/count")
		int count();

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class Shop implements Orders {

		@Override
		public int count() {
			return 1;
		}

	}

	@RpcService
	@RestController
	static class AnnotatedShop extends Shop {

		@Override
		@PreAuthorize("hasRole('CLERK')")
		public int count() {
			return 1;
		}

	}

	@RpcService
	@RestController
	@EnableMethodSecurity
	static class SecuredShop extends AnnotatedShop {

	}

	@RpcService
	@RestController
	@EnableMethodSecurity(prePostEnabled = false)
	static class AdvisedShop extends AnnotatedShop {

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor advisor() {
			return AuthorizationManagerBeforeMethodInterceptor.preAuthorize();
		}

	}

	@RpcService
	@RestController
	@EnableMethodSecurity(prePostEnabled = false)
	static class WronglyAdvisedShop extends AnnotatedShop {

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor advisor() {
			return new AuthorizationManagerBeforeMethodInterceptor(
					new ComposablePointcut(new RootClassFilter(Shop.class)),
					AuthenticatedAuthorizationManager.authenticated());
		}

	}

	@RpcService
	@EnableAutoConfiguration
	static class OrderService implements Orders {

		@Override
		public int count() {
			return 1;
		}

	}

	@RpcService
	@EnableMethodSecurity
	static class FinalShop extends Shop {

		@Override
		@PreAuthorize("hasRole('CLERK')")
		public final int count() {
			return 1;
		}

	}

	@RpcService
	@RestController
	static class ConvertingShop extends Shop {

		@Bean
		Converter<Jwt, JwtAuthenticationToken> users() {
			return JwtAuthenticationToken::new;
		}

		@Bean
		Converter<String, BigDecimal> amounts() {
			return BigDecimal::new;
		}

	}

	interface Articles {

		@GetMapping("/articles")
		void list();

		void remove();

		void clear();

		@RequiresPermission("write")
		void add();

		@PreAuthorize("hasRole('CLERK')")
		void rename();

	}

	@RpcService
	@RestController
	@EnableMethodSecurity
	@EnableAutoConfiguration
	static class UnruledArticles implements Articles {

		@Override
		public void list() {
		}

		@Override
		public void remove() {
		}

		@Override
		public void clear() {
		}

		@Override
		public void add() {
		}

		@Override
		public void rename() {
		}

	}

	@RpcService
	@RequiresPermission("read")
	@PreAuthorize("isAuthenticated()")
	static class ArticleController extends UnruledArticles {

		@Override
		public void clear() {
		}

	}

	interface Refunds {

		@GetMapping("/open")
		int open();

		@GetMapping("/closed")
		int closed();

	}

	@RpcService
	@RestController
	@EnableMethodSecurity
	@EnableAutoConfiguration
	static class PartlySecuredShop implements Refunds {

		@Override
		@PreAuthorize("hasRole('CLERK')")
		public int open() {
			return 1;
		}

		@Override
		public int closed() {
			return 1;
		}

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class HalfRuledShop implements Refunds {

		@Override
		@RequiresPermission("clerk")
		public int open() {
			return 1;
		}

		@Override
		public int closed() {
			return 1;
		}

	}

	@RpcService
	@EnableMethodSecurity
	@EnableAutoConfiguration
	static class UnenforcedRolesShop implements Refunds {

		@Override
		@Secured("ROLE_CLERK")
		public int open() {
			return 1;
		}

		@Override
		@PermitAll
		public int closed() {
			return 1;
		}

	}

	@RpcService
	@EnableMethodSecurity(securedEnabled = true, jsr250Enabled = true)
	static class RolesShop extends UnenforcedRolesShop {

	}

}
