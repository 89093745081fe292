package io.rpcnet.docs.dubbo;

import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.apache.dubbo.config.annotation.DubboReference;
import org.apache.dubbo.config.annotation.DubboService;
import org.apache.dubbo.config.spring.context.annotation.EnableDubbo;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.transaction.support.TransactionTemplate;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClient;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.check.migration.MigrationChecks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for an application that serves both Dubbo and RpcNet, and for the differences
 * that the guide lists.
 */
class BesideDubboTests {

	private static final String ADDRESS = "dubbo://127.0.0.1:${dubbo.protocol.port}";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip();

	private static ConfigurableApplicationContext context;

	private static Shop shop;

	@BeforeAll
	static void start() {
		// For Dubbo, port 0 means the default port
		context = nodes.start(Shop.class, "--dubbo.protocol.port=" + TestSocketUtils.findAvailableTcpPort(),
				"--rpcnet.security.default-rule=permit",
				"--rpcnet.warnings.ignore=hidden-service:*.ProbeService,controller-feature");
		shop = context.getBean(Shop.class);
	}

	@Test
	void oneBeanServesBothProtocols() {
		shop.dubboPrices.add("tea", 350);
		shop.prices.add("coffee", 420);
		assertThat(shop.prices.priceOf("tea")).isEqualTo(350);
		assertThat(shop.dubboPrices.priceOf("coffee")).isEqualTo(420);
		assertThat(context.getBeansOfType(PriceService.class)).hasSize(1);
	}

	@Test
	void rpcCallToOwnServiceDoesNotShareTheTransaction() {
		context.getBean(TransactionTemplate.class).executeWithoutResult((transaction) -> {
			shop.localDubboPrices.add("dubbo", 1);
			context.getBean(PriceService.class).add("bean", 1);
			shop.prices.add("rpcnet", 1);
			transaction.setRollbackOnly();
		});
		assertThat(context.getBean(JdbcTemplate.class)
			.queryForList("select article from price where cents = 1", String.class)).containsExactly("rpcnet");
	}

	@Test
	void filtersAndBypassedAccessRulesAreErrors() {
		assertThat(new MigrationChecks().check(new ApplicationView(context)))
			.extracting(Finding::subject, Finding::severity)
			.containsExactlyInAnyOrder(tuple("application/" + TenantFilter.class.getName(), Severity.ERROR),
					tuple("Safe/Dubbo.access-rules", Severity.ERROR),
					tuple("Vault/Dubbo.access-rules", Severity.WARNING));
	}

	@Test
	void onlyDubboCopiesFields() {
		Probe.User user = new Probe.User();
		user.card = "12345678";
		user.salt = "pepper";
		user.session = "local";
		assertThat(fields(shop.dubboProbe.copy(user))).isEqualTo("12345678 pepper null");
		assertThat(fields(shop.probe.copy(user))).isEqualTo("****5678 null local");
	}

	private static String fields(Probe.User user) {
		return String.join(" ", user.card, user.salt, user.session);
	}

	@Test
	void onlyDubboKeepsTheClassesOfUntypedValues() {
		assertThat(shop.dubboProbe.variables())
			.isEqualTo(Map.of("id", 1L, "due", new Date(0), "roles", Set.of("clerk")));
		assertThat(shop.probe.variables()).containsEntry("id", 1L)
			.containsEntry("roles", List.of("clerk"))
			.extractingByKey("due")
			.isInstanceOf(String.class);
	}

	@Test
	void onlyDubboSendsAnUnlistedException() {
		assertThatExceptionOfType(Probe.ServiceException.class).isThrownBy(shop.dubboProbe::reject);
		assertThatExceptionOfType(RpcException.class).isThrownBy(shop.probe::reject)
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.INTERNAL);
	}

	@Test
	void onlyDubboCallsAnOverriddenDefaultMethod() {
		assertThat(shop.dubboProbe.location()).isEqualTo("service");
		assertThat(shop.probe.location()).isEqualTo("caller");
	}

	@Test
	void subinterfaceReplacesAGroupAndExportsADefaultMethod() {
		assertThat(shop.dubboDiscounts.percent()).isEqualTo(20);
		assertThat(shop.discounts.percent()).isEqualTo(20);
	}

	@RpcContract(name = "Vault")
	@RpcService
	@RequiresPermission
	public static class Vault {

		public String open() {
			return "open";
		}

	}

	@RpcContract(name = "Safe")
	public interface Safe {

		String open();

	}

	@RpcService
	@DubboService
	@RequiresPermission
	public static class SafeService implements Safe {

		@Override
		public String open() {
			return "open";
		}

	}

	@EnableDubbo
	@Import(Vault.class)
	@SpringBootApplication(proxyBeanMethods = false)
	static class Shop {

		// tag::client[]
		@RpcClient // replaces @DubboReference
		private Prices prices;

		// end::client[]
		@DubboReference(url = ADDRESS, scope = "remote")
		private Prices dubboPrices;

		@DubboReference
		private Prices localDubboPrices;

		@RpcClient
		private Probe probe;

		@DubboReference(url = ADDRESS, scope = "remote")
		private Probe dubboProbe;

		@RpcClient
		private Discounts.Staff discounts;

		@DubboReference(url = ADDRESS, scope = "remote", group = "staff")
		private Discounts dubboDiscounts;

	}

}
