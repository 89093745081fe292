package io.rpcnet.internal.security;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.expression.method.DefaultMethodSecurityExpressionHandler;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import org.springframework.security.config.core.GrantedAuthorityDefaults;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;

import io.rpcnet.TestCertificates;
import io.rpcnet.TestProperties;
import io.rpcnet.dev.DevAutoConfiguration;
import io.rpcnet.security.SecurityProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link PermittingExpressionHandler} as development mode adds it to method
 * security.
 */
class PermittingExpressionHandlerTests {

	private static final CertificateCallers callers = CertificateCallers
		.of(TestProperties.bind(SecurityProperties.class, "rpcnet.security.identities[*]=*"), null);

	private static Authentication developer;

	@BeforeAll
	static void makeCertificate() {
		developer = (Authentication) callers.of(new TestCertificates().node("developer").getCertificate()).principal();
	}

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DevAutoConfiguration.class))
		.withPropertyValues("rpcnet.dev.enabled=true");

	@AfterEach
	void forgetCaller() {
		SecurityContextHolder.clearContext();
	}

	private static String call(Accounts accounts, Authentication caller, int amount) {
		SecurityContextHolder.getContext().setAuthentication(caller);
		return accounts.close(amount);
	}

	private static Authentication user(String... authorities) {
		return new TestingAuthenticationToken("user", null, authorities);
	}

	@ParameterizedTest
	@ValueSource(classes = { Imperative.class, Hierarchy.class, OwnHandler.class })
	void whenCertificatePermitsEverythingThenOnlyTheRestOfTheExpressionDecides(Class<?> application) {
		this.contextRunner.withUserConfiguration(application).run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(call(accounts, developer, 1)).isEqualTo("closed");
			assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> call(accounts, developer, 2));
			assertThatExceptionOfType(AccessDeniedException.class)
				.isThrownBy(() -> call(accounts, user("*", "audit"), 1));
			assertThat(call(accounts, user("ROLE_ADMIN", "audit"), 1)).isEqualTo("closed");
		});
	}

	@Test
	void certificateThatADirectorHasVerifiedPermitsEverythingButTokenDoesNot() {
		Authentication certificate = (Authentication) callers.of("developer").principal();
		Authentication token = new CallerAuthentication("developer", "developer", certificate.getAuthorities());
		this.contextRunner.withUserConfiguration(Imperative.class).run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(call(accounts, certificate, 1)).isEqualTo("closed");
			assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> call(accounts, token, 1));
		});
	}

	@Test
	void whenReactiveMethodSecurityIsOnThenItAgrees() {
		this.contextRunner.withUserConfiguration(Reactive.class).run((context) -> {
			Mono<String> closed = context.getBean(Accounts.class).closeLater();
			assertThat(closed.contextWrite(ReactiveSecurityContextHolder.withAuthentication(developer)).block())
				.isEqualTo("closed");
			assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(
					() -> closed.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("*"))).block());
		});
	}

	@Test
	void whenTheApplicationHasAHierarchyOrAPrefixThenTheyCountForItsUsers() {
		this.contextRunner.withUserConfiguration(Hierarchy.class)
			.run((context) -> assertThat(call(context.getBean(Accounts.class), user("ROLE_ROOT", "audit"), 1))
				.isEqualTo("closed"));
		this.contextRunner.withUserConfiguration(Imperative.class)
			.withBean(GrantedAuthorityDefaults.class, () -> new GrantedAuthorityDefaults("IS_"))
			.run((context) -> assertThat(call(context.getBean(Accounts.class), user("IS_ADMIN", "audit"), 1))
				.isEqualTo("closed"));
	}

	@Test
	void whenTheApplicationHasAPrimaryHandlerThenItDecidesAlone() {
		this.contextRunner.withUserConfiguration(PrimaryHandler.class).run((context) -> {
			assertThat(context).doesNotHaveBean(PermittingExpressionHandler.class);
			assertThatExceptionOfType(AccessDeniedException.class)
				.isThrownBy(() -> call(context.getBean(Accounts.class), developer, 1));
		});
	}

	@Test
	void whenNotInDevelopmentThenMethodSecurityStaysAsItIs() {
		this.contextRunner.withUserConfiguration(Imperative.class)
			.withPropertyValues("rpcnet.dev.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(PermittingExpressionHandler.class));
	}

	static class Accounts {

		@PreAuthorize("hasRole('ADMIN') and hasAuthority('audit') and #amount == 1")
		String close(int amount) {
			return "closed";
		}

		@PreAuthorize("hasRole('ADMIN')")
		Mono<String> closeLater() {
			return Mono.just("closed");
		}

	}

	@EnableMethodSecurity
	@Import(Accounts.class)
	static class Imperative {

	}

	@EnableReactiveMethodSecurity
	@Import(Accounts.class)
	static class Reactive {

	}

	@Import(Imperative.class)
	static class Hierarchy {

		@Bean
		static RoleHierarchy roles() {
			return RoleHierarchyImpl.fromHierarchy("ROLE_ROOT > ROLE_ADMIN");
		}

	}

	@Import(Imperative.class)
	static class OwnHandler {

		@Bean
		static DefaultMethodSecurityExpressionHandler expressions() {
			return new DefaultMethodSecurityExpressionHandler();
		}

	}

	@Import(Imperative.class)
	static class PrimaryHandler {

		@Bean
		@Primary
		static DefaultMethodSecurityExpressionHandler expressions() {
			return new DefaultMethodSecurityExpressionHandler();
		}

	}

}
