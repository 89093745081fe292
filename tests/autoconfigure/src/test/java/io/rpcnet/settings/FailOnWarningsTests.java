package io.rpcnet.settings;

import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@code rpcnet.warnings.fail}. The configuration metadata of this module
 * declares {@code old-option} as removed in several places.
 */
@ExtendWith(OutputCaptureExtension.class)
class FailOnWarningsTests {

	private static final String IGNORE = "--rpcnet.warnings.ignore=plaintext,lost-property";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().properties("rpcnet.warnings.fail=true");

	@Test
	void fieldWithoutGetterAndSetterFailsTheStartup() {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Shop.class, "--rpcnet.warnings.ignore=plaintext"))
			.withMessageContainingAll("arrive without 'left'", "[lost-property:" + Reservation.class.getName() + "]");
	}

	@Test
	void unknownIdIsLoggedAndSilencesNothing(CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Shop.class, "--rpcnet.warnings.ignore=plaintext,lost-*"))
			.withMessageContaining("[lost-property:");
		assertThat(output).containsPattern("INFO.*'rpcnet.warnings.ignore' contains 'lost-\\*', which has no effect");
	}

	@Test
	void removedPropertiesAndUnknownIdsAreOnlyLogged(CapturedOutput output) {
		this.nodes.start(Shop.class, IGNORE + ",old-warning:shop.Stock", "--rpcnet.warnings.fail-level=2",
				"--rpcnet.client.oldOption=a", "--rpcnet.security.old_option[0]=a",
				"--rpcnet.security.contracts[shop.Stock].old-option=a",
				"--rpcnet.client.contracts[shop.Stock].old-option[0]=a",
				"--rpcnet.client.contracts[shop.Stock].methods.reserve.oldOption=a",
				"--rpcnet.server.handlers.contracts.shop-stock.old-option=a",
				"--rpcnet.director.regions[0].old-option=a");
		assertThat(output.getAll().lines().filter((line) -> line.matches(".*INFO.*has been removed.*"))).hasSize(8);
		assertThat(output).contains("'rpcnet.warnings.fail-level' has been removed and has no effect. Warnings have no",
				"no warning has the id 'old-warning'");
	}

	@Test
	void removedPropertiesMayBeEnvironmentVariables(CapturedOutput output) {
		Map<String, Object> variables = Stream
			.of("RPCNET_WARNINGS_FAILLEVEL", "RPCNET_WARNINGS_FAIL_LEVEL", "RPCNET_CLIENT_OLD_OPTION",
					"RPCNET_SECURITY_OLDOPTION", "RPCNET_SECURITY_CONTRACTS_SHOPSTOCK_OLD_OPTION",
					"RPCNET_CLIENT_CONTRACTS_SHOPSTOCK_OLD_OPTION",
					"RPCNET_CLIENT_CONTRACTS_SHOPSTOCK_METHODS_RESERVE_OLDOPTION_0",
					"RPCNET_SERVER_HANDLERS_CONTRACTS_SHOPSTOCK_OLDOPTION")
			.collect(Collectors.toMap(Function.identity(), (name) -> "2"));
		this.nodes.start(Shop.class,
				(builder) -> builder.initializers((ConfigurableApplicationContext context) -> context.getEnvironment()
					.getPropertySources()
					.addLast(new SystemEnvironmentPropertySource("test-systemEnvironment", variables))),
				IGNORE);
		assertThat(output).contains("'rpcnet.warnings.faillevel' has been removed");
	}

	@Test
	void propertyThatResemblesARemovedOneFailsTheStartup() {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Shop.class, IGNORE, "--rpcnet.warnings.fail-levels=2",
					"--rpcnet.server.old-option=a"))
			.withMessageContainingAll("[unknown-property:rpcnet.warnings.fail-levels]",
					"[unknown-property:rpcnet.server.old-option]")
			.withMessageNotContaining("Did you mean 'rpcnet.warnings.fail-level'");
	}

	public static class Reservation {

		private String article;

		private int left;

		public String getArticle() {
			return this.article;
		}

		public void setArticle(String article) {
			this.article = article;
		}

	}

	@RpcContract(name = "shop.Stock")
	public interface Stock {

		Reservation reserve(String article);

	}

	@RpcService
	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	static class Shop implements Stock {

		@Override
		public Reservation reserve(String article) {
			Reservation reservation = new Reservation();
			reservation.article = article;
			reservation.left = 8;
			return reservation;
		}

	}

}
