package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.TestProperties;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.token.RpcTokenProvider;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ContractSettingsReader}. Where a test starts a context, an interceptor
 * records the calls and sends none.
 */
class ContractSettingsReaderTests {

	private static final String COUNT = "rpcnet.client.contracts[text.WordCount]";

	private final Recorder recorder = new Recorder();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcClientAutoConfiguration.class))
		.withBean(RpcClientInterceptor.class, () -> this.recorder)
		.withUserConfiguration(Importing.class);

	@Test
	void whenNothingIsSetForTheContractThenAnnotationWinsOverClient() {
		run("rpcnet.client.timeout=9h").assertTimeouts(9, 2, null, 2);
	}

	@Test
	void contractWinsOverAnnotationAndCoversNoWholeStream() {
		run("rpcnet.client.timeout=9h", COUNT + ".timeout=5h").assertTimeouts(5, 5, null, null);
	}

	@Test
	void methodWinsOverContractAndCoversAWholeStream() {
		run(COUNT + ".timeout=5h", COUNT + ".methods.count.timeout=3h", COUNT + ".methods.countAll.timeout=4h",
				COUNT + ".methods.annotated-stream.timeout=6h")
			.assertTimeouts(3, 5, 4, 6);
	}

	@Test
	void callWinsOverAll() {
		this.contextRunner.withPropertyValues(COUNT + ".timeout=5h", COUNT + ".methods.count.timeout=3h")
			.run((context) -> {
				RpcContext chosen = RpcContext.builder().deadlineAfter(Duration.ofHours(7)).tag("a", "own").build();
				context.getBean(WordCount.class)
					.count()
					.contextWrite((reactor) -> reactor.put(RpcContext.class, chosen))
					.block();
				assertThat(hours(this.recorder.last())).isEqualTo(7);
				assertThat(this.recorder.last().tags()).containsOnly(Map.entry("a", "own"));
			});
	}

	@Test
	void tagsOfTheMethodWinOverThoseOfTheContract() {
		this.contextRunner
			.withPropertyValues(COUNT + ".tags.gpu=true", COUNT + ".methods.countall.tags.zone=a",
					"rpcnet.client.contracts.text-words.tags.other=1")
			.run((context) -> {
				context.getBean(WordCount.class).count().block();
				assertThat(this.recorder.last().tags()).containsOnly(Map.entry("gpu", "true"));
				context.getBean(WordCount.class).countAll().blockLast();
				assertThat(this.recorder.last().tags()).containsOnly(Map.entry("zone", "a"));
			});
	}

	@Test
	void environmentNamesContractAndMethod() {
		this.contextRunner
			.withInitializer(environment(Map.of("RPCNET_CLIENT_CONTRACTS_TEXTWORDCOUNT_METHODS_COUNTALL_TIMEOUT", "1h",
					"RPCNET_CLIENT_CONTRACTS_TEXTWORDCOUNT_TIMEOUT", "4h",
					"RPCNET_CLIENT_CONTRACTS_TEXTWORDCOUNT_TAGS_GPU", "true")))
			.run((context) -> {
				assertTimeouts(context.getBean(WordCount.class), 4, 4, 1, null);
				assertThat(this.recorder.last().tags()).containsOnly(Map.entry("gpu", "true"));
			});
	}

	@Test
	void environmentOverridesTheFileHoweverTheFileWritesTheName() {
		for (String written : List.of("[text.WordCount]", "text-word-count", "textwordcount")) {
			this.contextRunner
				.withInitializer(environment(Map.of("RPCNET_CLIENT_CONTRACTS_TEXTWORDCOUNT_TIMEOUT", "1h",
						"RPCNET_CLIENT_CONTRACTS_TEXTWORDCOUNT_METHODS_COUNTALL_TIMEOUT", "2h")))
				.withPropertyValues("rpcnet.client.contracts." + written + ".timeout=4h",
						"rpcnet.client.contracts." + written + ".methods.count-all.timeout=6h",
						"rpcnet.client.contracts." + written + ".methods.annotated.timeout=5h")
				.run((context) -> assertTimeouts(context.getBean(WordCount.class), 1, 5, 2, null));
		}
	}

	@Test
	void whenOneSourceSetsTheSameTwiceAndDifferentlyThenStartFails() {
		assertThat(
				analysis(() -> read(COUNT + ".methods[countAll].timeout=4h", COUNT + ".methods[count.all].timeout=5h"))
					.getDescription())
			.contains("'rpcnet.client.contracts[text.WordCount].methods[countAll].timeout'")
			.contains("'rpcnet.client.contracts[text.WordCount].methods[count.all].timeout'");
	}

	@Test
	void whenTwoContractsMatchAKeyThenStartFails() {
		Environment environment = TestProperties.environment("rpcnet.client.contracts.textwordcount.timeout=4h");
		assertThat(analysis(() -> read(environment, WordCount.class, Lookalike.class)).getDescription())
			.contains("'rpcnet.client.contracts.textwordcount'", "'text.WordCount'", "'textWord.Count'");
	}

	@Test
	void versionsOfAContractShareItsSettings() {
		this.contextRunner.withUserConfiguration(ImportingSecondVersion.class)
			.withPropertyValues(COUNT + ".timeout=5h", COUNT + ".methods.added.timeout=6h")
			.run((context) -> {
				assertTimeouts(context.getBean(WordCount.class), 5, 5, null, null);
				context.getBean(WordCount2.class).added().block();
				assertThat(hours(this.recorder.last())).isEqualTo(6);
			});
	}

	@ParameterizedTest
	@CsvSource({ "[text.WordCuont].timeout, [text.WordCuont], text.WordCount",
			"[text.Wrods].timeout, [text.Wrods], text.Words", "Words.timeout, Words, text.Words",
			"text.WordCount.timeout, text, text.Words", "word-counts.methods.x.timeout, word-counts, text.WordCount" })
	void whenNoContractMatchesAKeyThenNearestIsNamed(String set, String named, String nearest) {
		String separator = set.startsWith("[") ? "" : ".";
		FailureAnalysis analysis = analysis(() -> read("rpcnet.client.contracts" + separator + set + "=1s"));
		assertThat(analysis.getDescription()).contains("'rpcnet.client.contracts%s%s'".formatted(separator, named),
				"'%s'".formatted(nearest));
		assertThat(analysis.getAction()).contains("'text.WordCount'", "'text.Words'", "@ImportRpcClients",
				"\"[text.WordCount]\"", "TEXTWORDCOUNT");
	}

	@Test
	void whenEnvironmentSplitsANameThenStartFails() {
		this.contextRunner.withInitializer(environment(Map.of("RPCNET_CLIENT_CONTRACTS_TEXT_WORDCOUNT_TIMEOUT", "1h")))
			.run((context) -> assertDescription(context.getStartupFailure(), "'rpcnet.client.contracts.text'",
					"'text.Words'"));
	}

	@Test
	void whenAClientWouldLackItsPropertiesThenItIsNotCreated() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
					RpcClientAutoConfiguration.class))
			.withPropertyValues(COUNT + ".timeout=1s")
			.run((context) -> {
				RpcClientFactory clients = context.getBean(RpcClientFactory.class);
				assertThat(analysis(() -> clients.create(WordCount.class)).getDescription()).contains(COUNT,
						"not imported");
				assertThat(clients.create(Words.class)).isNotNull();
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "[shop.Stock]", "[other.Words]", "[text.LineCount]", "[text.Wards2]", "[text.WordsV2]",
			"[text.Cards]", ".SHOPSTOCK", ".shop.Stock" })
	void propertiesOfAContractThatOnlyOthersCallAreIgnored(String name) {
		assertThat(read("rpcnet.client.contracts" + name + ".addresses=a:1").contracts()).isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void contractThatOnlyOthersCallKeepsItsTokenProviderAndCausesNoWarning(CapturedOutput output) {
		this.contextRunner.withBean("stockTokens", RpcTokenProvider.class, () -> () -> Mono.just("secret"))
			.withPropertyValues("rpcnet.client.contracts[shop.Stock].token.provider=stockTokens",
					"rpcnet.client.contracts[shop.Stock].peer-identities=stock")
			// A token for all contracts would prevent the startup, because there is no
			// TLS
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("The entries [shop.Stock] of").doesNotContain("[ineffective-property");
	}

	@Test
	void whenNoMethodMatchesAKeyThenNearestIsNamed() {
		FailureAnalysis analysis = analysis(() -> read(COUNT + ".methods.annotate.timeout=1s"));
		assertThat(analysis.getDescription()).contains("'%s.methods.annotate'".formatted(COUNT), "'text.WordCount'",
				"'annotated'");
		assertThat(analysis.getAction()).contains("'annotated'", "'annotatedStream'", "'count'", "'countAll'");
	}

	@ParameterizedTest
	@CsvSource({ "timout, .timout, timeout", "methods.count.all.timeout, .methods.count.all, tags",
			"retry.max-attempt, .retry.max-attempt, max-attempts",
			"methods.count.retry.budget-percent, .methods.count.retry.budget-percent, max-attempts" })
	void whenASettingIsUnknownThenStartFails(String set, String named, String nearest) {
		assertThat(analysis(() -> read(COUNT + "." + set + "=1s")).getDescription())
			.contains("'%s%s'".formatted(COUNT, named), "'%s'".formatted(nearest));
	}

	@Test
	void retriesOfTheMethodWinOverThoseOfTheContractAndOfAllClients() {
		ContractSettings settings = read("rpcnet.client.retry.max-attempts=4", "rpcnet.client.retry.budget-percent=30",
				"rpcnet.client.attempt-timeout=9s", COUNT + ".retry.backoff=1s", COUNT + ".retry.budget-percent=5",
				COUNT + ".methods.annotated.retry.max-attempts=2", COUNT + ".methods.annotated.attempt-timeout=3s")
			.contract("text.WordCount");
		Map<String, RetryPolicy> policies = new HashMap<>();
		for (ContractMethod method : Contract.of(WordCount.class).methods()) {
			policies.put(method.name(), settings.of(method, Map.of()).retry());
		}
		Duration second = Duration.ofSeconds(1);
		assertThat(settings.retry())
			.isEqualTo(new RetryPolicy(4, second, 5, Duration.ofSeconds(9), "rpcnet.client.attempt-timeout"));
		assertThat(policies.get("annotated")).isEqualTo(
				new RetryPolicy(2, second, 5, Duration.ofSeconds(3), COUNT + ".methods.annotated.attempt-timeout"));
		// Not idempotent
		assertThat(policies.get("count")).isEqualTo(new RetryPolicy(1, second, 5, null, ""));
	}

	@Test
	void everySettingIsKnown() {
		ClientSettings settings = read(COUNT + ".timeout=1s", COUNT + ".waitForWorker=1s",
				COUNT + ".data_mime_type=application/CBOR", COUNT + ".addresses[0]=a:1",
				COUNT + ".addresses[1]=[::1]:2", COUNT + ".methods.count.timeout=1s",
				"rpcnet.client.contracts.text-words.tags.a=b");
		assertThat(settings.contract("text.WordCount").addresses()).containsExactly("a:1", "[::1]:2");
	}

	@Test
	void dnsAddressesAreNormalized() {
		List<String> written = List.of("dns:a:1", " dns:///a:1", "dns:7000", "dns:dns:7000", "dns:[::1]:2");
		assertThat(ContractSettingsReader.servers(written, "addresses")).containsExactly("dns:a:1", "dns:7000",
				"dns:dns:7000", "dns:[::1]:2");
	}

	@Test
	void hostMayBeNamedDns() {
		assertThat(FixedAddress.dnsName("dns:7000")).isNull();
		assertThat(FixedAddress.dnsName("dns:dns:7000")).hasToString("dns:7000");
	}

	@Test
	void whenADirectorHasTheDnsPrefixThenTheMessageSaysToOmitIt() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> ContractSettingsReader.addresses(List.of("dns:a:1"), "rpcnet.client.directors"))
			.withMessageContainingAll("rpcnet.client.directors[0]", "without 'dns:'");
	}

	@ParameterizedTest
	@CsvSource({ "timeout, 0s, zero", "wait-for-worker, -1s, zero", "methods.countAll.timeout, 0s, zero",
			"tags.zone, 'a b', spaces", "methods.count.tags.zone, 'a=b', equals signs",
			"data-mime-type, application/xml, 'application/cbor, application/json, application/protobuf'",
			"data-mime-type, application/json;charset=latin1, UTF-8", "addresses[0], nowhere, host:port",
			"addresses[0], ::1:80, host:port", "addresses[0], dns:orders, dns:host:port",
			"addresses[0], dns://server/orders:1, dns:host:port", "addresses[0], dns:///7000, dns:host:port",
			"retry.max-attempts, 0, 1 or more", "retry.budget-percent, 101, from 0 to 100", "retry.backoff, 0s, zero",
			"attempt-timeout, -1s, zero", "methods.annotated.retry.max-attempts, 0, 1 or more",
			"methods.count.attempt-timeout, 1s, not idempotent" })
	void whenAValueIsImpossibleThenStartFailsWithItsFullKey(String key, String value, String reason) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> read("%s.%s=%s".formatted(COUNT, key, value)))
			.satisfies((ex) -> {
				assertThat(ex.getName()).isEqualTo(COUNT + "." + key);
				assertThat(ex.getReason()).contains(reason);
			});
	}

	@Test
	void formatMayHaveParameters() {
		this.contextRunner.withPropertyValues("rpcnet.client.data-mime-type=Application/JSON; charset=UTF-8")
			.run((context) -> assertThat(context.getBean(ClientRuntime.class).settings().dataMimeType())
				.isEqualTo("application/json"));
	}

	@ParameterizedTest
	@CsvSource({ "timeout, 0s", "wait-for-worker, 0s", "data-mime-type, text/plain", "retry.max-attempts, 0",
			"retry.budget-percent, -1", "attempt-timeout, 0s" })
	void whenAValueOfAllClientsIsImpossibleThenStartFails(String key, String value) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> read("rpcnet.client.%s=%s".formatted(key, value)))
			.satisfies((ex) -> assertThat(ex.getName()).isEqualTo("rpcnet.client." + key));
	}

	@ParameterizedTest
	@CsvSource({ "tags.a", "methods.count.tags.a" })
	void whenAddressesAndTagsAreSetThenStartFails(String key) {
		assertThatExceptionOfType(MutuallyExclusiveConfigurationPropertiesException.class)
			.isThrownBy(() -> read(COUNT + ".addresses=a:1", COUNT + "." + key + "=1"))
			.withMessageContainingAll(COUNT + ".addresses", COUNT + "." + key.substring(0, key.length() - 2));
	}

	private static ClientSettings read(String... properties) {
		return read(TestProperties.environment(properties), WordCount.class, Words.class);
	}

	private static ClientSettings read(Environment environment, Class<?>... imported) {
		String contracts = ContractSettingsReader.CONTRACTS;
		return new ContractSettingsReader(
				Binder.get(environment).bindOrCreate(ContractSettingsReader.CLIENT, RpcClientProperties.class),
				RelaxedNameSource.bind(environment, contracts, RpcClientProperties.Contract.class),
				() -> PayloadCodecs.with(List.of()).stream().map(PayloadCodec::mimeType).toList())
			.read(RelaxedNameSource.keys(environment, contracts), () -> Stream.of(imported).map(Contract::of).toList());
	}

	private static FailureAnalysis analysis(ThrowingCallable reading) {
		return assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(reading).actual().analysis();
	}

	private Calls run(String... properties) {
		return (count, annotated, stream, annotatedStream) -> this.contextRunner.withPropertyValues(properties)
			.run((context) -> assertTimeouts(context.getBean(WordCount.class), count, annotated, stream,
					annotatedStream));
	}

	private void assertTimeouts(WordCount client, @Nullable Integer count, @Nullable Integer annotated,
			@Nullable Integer stream, @Nullable Integer annotatedStream) {
		client.count().block();
		assertThat(hours(this.recorder.last())).isEqualTo(count);
		client.annotated().block();
		assertThat(hours(this.recorder.last())).isEqualTo(annotated);
		client.countAll().blockLast();
		assertThat(hours(this.recorder.last())).isEqualTo(stream);
		client.annotatedStream().blockLast();
		assertThat(hours(this.recorder.last())).isEqualTo(annotatedStream);
	}

	private static @Nullable Integer hours(RpcContext context) {
		Duration remaining = context.remaining();
		return (remaining != null) ? (int) Math.round(remaining.toMillis() / 3_600_000.0) : null;
	}

	private static ApplicationContextInitializer<ConfigurableApplicationContext> environment(
			Map<String, Object> variables) {
		return (context) -> context.getEnvironment()
			.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
	}

	private static void assertDescription(@Nullable Throwable failure, String... names) {
		assertThat(failure).rootCause()
			.isInstanceOfSatisfying(FailureAnalyzedException.class,
					(ex) -> assertThat(ex.analysis().getDescription()).contains(names));
	}

	@FunctionalInterface
	private interface Calls {

		void assertTimeouts(@Nullable Integer count, @Nullable Integer annotated, @Nullable Integer stream,
				@Nullable Integer annotatedStream);

	}

	/** Records each call and returns no result. */
	private static final class Recorder implements RpcClientInterceptor {

		private final List<RpcContext> calls = new CopyOnWriteArrayList<>();

		@Override
		public Flux<Object> intercept(Call call, Chain chain) {
			this.calls.add(call.context());
			return Flux.empty();
		}

		private RpcContext last() {
			return this.calls.get(this.calls.size() - 1);
		}

	}

	@RpcContract(name = "text.WordCount")
	interface WordCount {

		Mono<String> count();

		@RpcMethod(timeout = "2h", idempotent = true)
		Mono<String> annotated();

		Flux<String> countAll();

		@RpcMethod(timeout = "2h")
		Flux<String> annotatedStream();

	}

	@RpcContract(name = "text.Words")
	interface Words {

		Mono<String> words();

	}

	@RpcContract(name = "textWord.Count")
	interface Lookalike {

		Mono<String> count();

	}

	@RpcContract(name = "text.WordCount", version = 2)
	interface WordCount2 {

		Mono<String> added();

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = { WordCount.class, Words.class })
	static class Importing {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportRpcClients(types = WordCount2.class)
	static class ImportingSecondVersion {

	}

}
