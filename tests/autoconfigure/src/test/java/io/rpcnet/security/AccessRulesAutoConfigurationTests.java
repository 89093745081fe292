package io.rpcnet.security;

import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AccessRulesAutoConfiguration}, mostly for settings that make the
 * startup fail.
 */
class AccessRulesAutoConfigurationTests {

	private static final String DESK = "rpcnet.security.contracts[shop.Desk].";

	private final ApplicationContextRunner open = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class, AccessRulesAutoConfiguration.class,
				CallGateAutoConfiguration.class))
		.withUserConfiguration(DeskService.class);

	private final ApplicationContextRunner contextRunner = this.open
		.withPropertyValues("rpcnet.security.identities.till=pay");

	private ApplicationContextRunner withVariable(String name, String value) {
		return this.contextRunner.withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new SystemEnvironmentPropertySource(
					StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(name, value))));
	}

	@ParameterizedTest
	@CsvSource({ "rpcnet.security.enforced, rpcnet.security.enforce",
			"rpcnet.security.defaultrul, rpcnet.security.default-rule", DESK + "permission, " + DESK + "permissions",
			DESK + "pay.permissions, " + DESK + "methods.pay.permissions",
			DESK + "method.pay.permissions, " + DESK + "methods.pay.permissions",
			DESK + "methods.pay.any-of, " + DESK + "methods.pay.permissions" })
	void unknownKeyEndsTheStartAndNamesTheNearest(String key, String nearest) {
		this.contextRunner.withPropertyValues(key + "=pay")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(FailureAnalyzedException.class)
				.hasMessageContainingAll("'%s'".formatted(key), "'%s'".formatted(nearest)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "permissions=", "permissions=${none:}", "permissions[0]= ", "methods.pay.permissions=",
			"methods.pay=", "permissions.pay=write" })
	void permissionsThatCloseNothingEndTheStart(String setting) {
		this.contextRunner.withPropertyValues(DESK + setting)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll(DESK, "permissions'"));
	}

	@Test
	void emptyPermissionsThatAnotherSourceReplacesDoNot() {
		withVariable("RPCNET_SECURITY_CONTRACTS_SHOPDESK_PERMISSIONS", "pay").withPropertyValues(DESK + "permissions=")
			.run((context) -> assertThat(context).getFailure().isNotNull());
		this.contextRunner.withSystemProperties(DESK + "permissions=")
			.withPropertyValues(DESK + "permissions=pay")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@CsvSource({ "RPCNET_SECURITY_CONTRACTS_SHOPDESK_PERMISSION, pay", "RPCNET_SECURITY_CONTRACTS_SHOP_DESK, pay" })
	void misspeltVariableOfAContractEndsTheStart(String name, String value) {
		withVariable(name, value).run((context) -> assertThat(context).hasFailed());
	}

	@ParameterizedTest
	@CsvSource({ "RPCNET_SECURITY_SCANNER, on", "RPCNET_SECURITY_CONTRACTS_SHOPDESK_PERMISSION, ''",
			"RPCNET_SECURITY_CONTRACTS_SHOPDESK_PERMISSIONS, ''", "RPCNET_SECURITY_SERVICE_HOST, 10.0.0.1",
			"RPCNET_SECURITY_CONTRACTS_SERVICE_HOST, 10.0.0.1" })
	void otherVariablesDoNot(String name, String value) {
		withVariable(name, value).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void keysOfTheApplicationsOwnClassesDoNot() {
		this.contextRunner.withUserConfiguration(OwnSettings.class)
			.withPropertyValues("rpcnet.security.realm=shop", "rpcnet.security.login.page=x")
			.run((context) -> assertThat(context).hasNotFailed());
		this.contextRunner.withUserConfiguration(OwnSettings.class)
			.withPropertyValues("rpcnet.security.relm=shop")
			.run((context) -> assertThat(context).hasFailed());
	}

	@Test
	void whereNothingListensUnknownKeysDoNot() {
		this.contextRunner.withPropertyValues("rpcnet.node.role=client", "rpcnet.security.enforced=true")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void whenBeanMethodContradictsTheClassThenTheStartNamesBoth() {
		this.contextRunner.withUserConfiguration(Contradicting.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("(pay)", Contradicting.class.getName() + ".ledger", "(read)",
						LedgerService.class.getName()));
		this.contextRunner.withUserConfiguration(Contradicting.class)
			.withPropertyValues("rpcnet.security.contracts[shop.Ledger].permissions=pay")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void anySecurityConfigurationClosesMethodsToAnonymousCallers() {
		this.open.run((context) -> assertThat(defaultRule(context)).isEqualTo(DefaultRule.PERMIT));
		Stream
			.of(this.contextRunner, this.open.withUserConfiguration(Checked.class),
					this.open.withUserConfiguration(OnlySecured.class),
					this.open.withBean(JwtDecoder.class, () -> (token) -> null),
					this.open.withBean(OpaqueTokenIntrospector.class, () -> (token) -> null))
			.forEach((secured) -> secured
				.run((context) -> assertThat(defaultRule(context)).isEqualTo(DefaultRule.AUTHENTICATED)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "enabled=false", "client-auth=none" })
	void whenNobodyCanBeAuthenticatedThenTheStartAsksForTheDefaultRule(String ssl) {
		ApplicationContextRunner anonymous = this.open.withUserConfiguration(Checked.class)
			.withPropertyValues("rpcnet.server.ssl." + ssl);
		anonymous.run((context) -> assertThat(action(context)).contains("'rpcnet.security.default-rule'"));
		anonymous.withPropertyValues("rpcnet.security.default-rule=permit")
			.run((context) -> assertThat(defaultRule(context)).isEqualTo(DefaultRule.PERMIT));
	}

	@Test
	void ofSeveralDecodersOneMustBePrimary() {
		ApplicationContextRunner one = this.open.withBean("staff", JwtDecoder.class, () -> (token) -> null);
		one.withBean("guests", JwtDecoder.class, () -> (token) -> null)
			.run((context) -> assertThat(action(context)).contains("@Primary"));
		one.withBean("guests", JwtDecoder.class, () -> (token) -> null, (bean) -> bean.setPrimary(true))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private static DefaultRule defaultRule(ApplicationContext context) {
		return context.getBean(AccessRules.class).now().otherwise().kind();
	}

	private static String action(AssertableApplicationContext context) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure());
		return ((FailureAnalyzedException) cause).analysis().getAction();
	}

	@Test
	void catalogCanHaveARule() {
		this.contextRunner.withPropertyValues("rpcnet.security.contracts[rpcnet.Catalog].permissions=pay")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void ruleInOnlyOneOfTwoContractsPreventsStartupUnlessTheDefaultDenies() {
		ApplicationContextRunner runner = this.contextRunner.withUserConfiguration(TwoContracts.class);
		runner.run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContainingAll("[list] of 'shop.Open'", "[missing-access-rule:shop.Open]"));
		runner.withPropertyValues("rpcnet.security.default-rule=deny")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@EnableMethodSecurity
	static class Checked {

	}

	@EnableMethodSecurity(prePostEnabled = false, securedEnabled = true)
	static class OnlySecured {

	}

	@RpcContract(name = "shop.Desk")
	interface Desk {

		String pay();

	}

	@RpcService
	static class DeskService implements Desk {

		@Override
		public String pay() {
			return "paid";
		}

	}

	@ConfigurationProperties("rpcnet.security")
	record Own(String realm, Map<String, String> login) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(Own.class)
	static class OwnSettings {

	}

	@RpcContract(name = "shop.Ledger")
	interface Ledger {

		String read();

	}

	@RpcService
	@RequiresPermission("read")
	static class LedgerService implements Ledger {

		@Override
		public String read() {
			return "figures";
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Contradicting {

		@Bean
		@RequiresPermission("pay")
		LedgerService ledger() {
			return new LedgerService();
		}

	}

	@RpcContract(name = "shop.Open")
	interface Open {

		String list();

	}

	@RpcContract(name = "shop.Closed")
	interface Closed {

		@RequiresPermission("pay")
		String list();

	}

	@RpcService
	static class TwoContracts implements Open, Closed {

		@Override
		public String list() {
			return "all";
		}

	}

}
