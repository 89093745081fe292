package io.rpcnet.test;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.test.context.TestPropertySource;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link WithRpcCaller#claims()}.
 */
@SpringBootTest(classes = CallerClaimsTests.Shop.class, properties = "spring.config.name=none")
@AutoConfigureRpcTest
class CallerClaimsTests {

	@Test
	@WithRpcCaller(name = "ada", permissions = "invoices:read", claims = "{'tenant': 'acme'}")
	void handlerReadsTheTenantFromTheToken(ApplicationContext shop) {
		Authentication caller = callerSeenBy(shop);
		assertThat(((Jwt) caller.getPrincipal()).getClaims())
			.isEqualTo(Map.of("sub", "ada", "tenant", "acme", "scope", List.of("invoices:read")));
		assertThat(caller.getName()).isEqualTo("ada");
		assertThat(caller.getAuthorities()).extracting(GrantedAuthority::getAuthority)
			.containsExactly("SCOPE_invoices:read");
	}

	@Test
	@WithRpcCaller(permissions = "invoices:read", claims = "{'scope': 'admin', 'permissions': ['audit']}")
	void authoritiesComeFromTheClaimThatHttpReads(ApplicationContext shop) {
		assertThat(callerSeenBy(shop).getAuthorities()).extracting(GrantedAuthority::getAuthority)
			.containsExactly("SCOPE_admin");
	}

	@Test
	@WithRpcCaller(permissions = "invoices:read", claims = """
			{"groups": ["sales"], "level": 3, "trial": true, "org": {"id": "7"}, "aud": "shop", "exp": 60}""")
	void claimsHaveTheTypesOfADecodedToken(ApplicationContext shop) {
		assertThat(((Jwt) callerSeenBy(shop).getPrincipal()).getClaims())
			.containsAllEntriesOf(Map.of("sub", "test", "groups", List.of("sales"), "level", 3L, "trial", true, "org",
					Map.of("id", "7"), "aud", List.of("shop"), "exp", Instant.ofEpochSecond(60)));
	}

	@Test
	@WithRpcCaller(claims = "{'scope': 'invoices:read'}")
	void claimsGrantNoPermission(ApplicationContext shop) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> callerSeenBy(shop))
			.returns(RpcStatus.PERMISSION_DENIED, RpcException::status);
	}

	@Test
	@WithRpcCaller(name = "ada", permissions = "invoices:read")
	void callerWithoutClaimsHasNoToken(ApplicationContext shop) {
		assertThat(callerSeenBy(shop).getPrincipal()).isEqualTo("ada");
	}

	@ParameterizedTest
	@ValueSource(strings = { "tenant=acme", "['acme']", "{'tenant': 'acme'", "{} {}", " " })
	void whenClaimsAreNoJsonObjectThenShowsAnExample(String claims, ApplicationContext shop) {
		WithRpcCaller caller = AnnotationUtils.synthesizeAnnotation(Map.of("claims", claims), WithRpcCaller.class,
				null);
		assertThatIllegalArgumentException().isThrownBy(() -> TestCallerFactory.create(caller, shop))
			.withMessageContaining("'claims' of @WithRpcCaller must be a JSON object such as {'tenant': 'acme'}");
	}

	private static Authentication callerSeenBy(ApplicationContext shop) {
		shop.getBean(RpcClientFactory.class).create(Invoices.class).list(null);
		return shop.getBean(InvoiceService.class).caller.get();
	}

	@Nested
	@TestPropertySource(properties = { "spring.security.oauth2.resourceserver.jwt.authorities-claim-name=roles",
			"spring.security.oauth2.resourceserver.jwt.authority-prefix=ROLE_" })
	class WithRoles {

		@Test
		@WithRpcCaller(permissions = "invoices:read", claims = "{'roles': ['ADMIN']}")
		void propertiesChooseTheClaimAndThePrefix(ApplicationContext shop) {
			assertThat(callerSeenBy(shop).getAuthorities()).extracting(GrantedAuthority::getAuthority)
				.containsExactly("ROLE_ADMIN");
		}

	}

	@Nested
	@Import(TenantConverter.class)
	class WithConverter {

		@Test
		@WithRpcCaller(name = "ada", permissions = "invoices:read", claims = "{'tenant': 'acme'}")
		void converterOfTheApplicationCreatesTheAuthentication(ApplicationContext shop) {
			assertThat(callerSeenBy(shop).getPrincipal()).isEqualTo("ada@acme");
		}

	}

	@RpcContract(name = "shop.Invoices")
	interface Invoices {

		void list(Authentication caller);

	}

	@EnableAutoConfiguration
	static class Shop {

		@Bean
		@RpcService
		InvoiceService invoices() {
			return new InvoiceService();
		}

	}

	@RequiresPermission("invoices:read")
	static class InvoiceService implements Invoices {

		private final AtomicReference<Authentication> caller = new AtomicReference<>();

		@Override
		public void list(Authentication caller) {
			this.caller.set(caller);
		}

	}

	static class TenantConverter implements Converter<Jwt, AbstractAuthenticationToken> {

		@Override
		public AbstractAuthenticationToken convert(Jwt token) {
			return UsernamePasswordAuthenticationToken
				.authenticated(token.getSubject() + "@" + token.getClaimAsString("tenant"), token, List.of());
		}

	}

}
