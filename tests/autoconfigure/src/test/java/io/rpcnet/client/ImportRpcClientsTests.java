package io.rpcnet.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.scanned.Found;
import io.rpcnet.client.scanned.ImportsItsPackage;
import io.rpcnet.client.scanned.NoContract;
import io.rpcnet.client.scanned.below.Below;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link ImportRpcClients} and the settings of imported clients. */
class ImportRpcClientsTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcClientAutoConfiguration.class));

	@Test
	void whenNothingLocalImplementsTheContractThenInjectionGivesTheClient() {
		this.contextRunner.withUserConfiguration(Importing.class, Caller.class)
			.run((context) -> assertThat(context.getBean(Caller.class).greeter()).hasToString("RPC client of Greeter"));
	}

	@Test
	void whenABeanImplementsTheContractThenInjectionGivesTheBean() {
		this.contextRunner.withUserConfiguration(Importing.class, LocalGreeter.class, Caller.class)
			.withPropertyValues("rpcnet.server.enabled=false")
			.run((context) -> {
				assertThat(context.getBean(Caller.class).greeter()).isInstanceOf(LocalGreeter.class);
				assertThat(context.getBean(Greeter.class)).isInstanceOf(LocalGreeter.class);
				assertThat(context.getBeansOfType(Greeter.class)).hasSize(2);
			});
	}

	@Test
	void defaultMethodsRunLocallyAlsoWhereTheContractIsNotPublic() {
		this.contextRunner.withUserConfiguration(Importing.class)
			.run((context) -> assertThat(context.getBean(Greeter.class).twice("Ann", "Ann")).isTrue());
	}

	@Test
	void contractImportedTwiceIsOneBean() {
		this.contextRunner.withUserConfiguration(Importing.class, ImportingAgain.class)
			.run((context) -> assertThat(context).hasSingleBean(Greeter.class));
	}

	@Test
	void typesNeedNoAnnotation() {
		this.contextRunner.withUserConfiguration(ImportingUnannotated.class)
			.run((context) -> assertThat(context.getBean(NoContract.class)).hasToString("RPC client of NoContract"));
	}

	@Test
	void contractsOfBasePackagesAreFound() {
		this.contextRunner.withUserConfiguration(Scanning.class)
			.run((context) -> assertThat(context).hasSingleBean(Found.class)
				.hasSingleBean(Found.Nested.class)
				.hasSingleBean(Below.class)
				.doesNotHaveBean(NoContract.class));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenNothingIsFoundThenWarns(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(ImportingNothing.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).contains("ImportingNothing", "java.time", "@RpcContract");
		});
	}

	@Test
	void whenNothingIsNamedThenOwnPackageIsScanned() {
		this.contextRunner.withUserConfiguration(ImportsItsPackage.class)
			.run((context) -> assertThat(context).hasSingleBean(Found.class)
				.hasSingleBean(Below.class)
				.doesNotHaveBean(Greeter.class));
	}

	@Test
	void whenAClassIsImportedThenStartFails() {
		this.contextRunner.withUserConfiguration(ImportingClass.class).run((context) -> {
			FailureAnalyzedException failure = (FailureAnalyzedException) context.getStartupFailure();
			assertThat(failure.analysis().getDescription()).contains("@ImportRpcClients", LocalGreeter.class.getName());
			assertThat(failure.analysis().getAction()).contains("interface");
		});
	}

	@Test
	void whenTwoTypesHaveOneNameByAccidentThenStartFails() {
		this.contextRunner.withUserConfiguration(Importing.class, ImportingNamesake.class).run((context) -> {
			FailureAnalyzedException failure = (FailureAnalyzedException) context.getStartupFailure();
			assertThat(failure.analysis().getDescription()).contains(Greeter.class.getName(),
					Elsewhere.Greeter.class.getName(), "'Greeter'");
			assertThat(failure.analysis().getAction()).contains("@RpcContract(name = …)");
		});
	}

	@Test
	void whenAClientIsMadeOfANamesakeThenItIsRejected() {
		this.contextRunner.withUserConfiguration(Importing.class).run((context) -> {
			context.getBean(Greeter.class);
			RpcClientFactory clients = context.getBean(RpcClientFactory.class);
			assertThatExceptionOfType(FailureAnalyzedException.class)
				.isThrownBy(() -> clients.create(Elsewhere.Greeter.class))
				.withMessageContaining("'Greeter'");
		});
	}

	@Test
	void whenTwoTypesDeclareOneNameThenTheyShareIt() {
		this.contextRunner.withUserConfiguration(ImportingCopies.class)
			.run((context) -> assertThat(context.getBean(Elsewhere.Copy.class))
				.hasToString(context.getBean(Elsewhere.OtherCopy.class).toString()));
	}

	@ParameterizedTest
	@CsvSource({ "timeout, 0s, zero", "wait-for-worker, -1s, zero", "keepalive-interval, 0s, zero",
			"keepalive-max-lifetime, 0s, zero", "max-payload-size, 1023B, 1024B to 2147483647B",
			"max-payload-size, 2GB, 1024B to 2147483647B" })
	void whenSettingIsImpossibleThenMessageNamesIt(String key, String value, String reason) {
		this.contextRunner.withUserConfiguration(Importing.class)
			.withBean(FixedMembership.class)
			.withPropertyValues("rpcnet.client.%s=%s".formatted(key, value), "rpcnet.client.ssl.enabled=false")
			.run((context) -> assertThatExceptionOfType(Exception.class)
				.isThrownBy(() -> context.getBean(Greeter.class))
				.havingRootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.withMessageContaining("rpcnet.client." + key)
				.withMessageContaining(reason));
	}

	@ImportRpcClients(basePackages = "java.time")
	static class ImportingNothing {

	}

	interface Greeter {

		String greet(String name);

		default boolean twice(String... names) {
			return names.length == 2 && names[0].equals(names[1]);
		}

	}

	interface Elsewhere {

		interface Greeter {

			String greet(String name);

		}

		@RpcContract(name = "import.Shared")
		interface Copy {

			String greet(String name);

		}

		@RpcContract(name = "import.Shared")
		interface OtherCopy {

			String greet(String name);

		}

	}

	@RpcService
	static class LocalGreeter implements Greeter {

		@Override
		public String greet(String name) {
			return "Hello " + name;
		}

	}

	record Caller(Greeter greeter) {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = Greeter.class)
	static class Importing {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = { Greeter.class, Greeter.class })
	static class ImportingAgain {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = NoContract.class)
	static class ImportingUnannotated {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = Elsewhere.Greeter.class)
	static class ImportingNamesake {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = { Elsewhere.Copy.class, Elsewhere.OtherCopy.class })
	static class ImportingCopies {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(basePackages = "io.rpcnet.client.scanned")
	static class Scanning {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = LocalGreeter.class)
	static class ImportingClass {

	}

}
