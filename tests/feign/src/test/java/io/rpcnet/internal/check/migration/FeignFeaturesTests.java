package io.rpcnet.internal.check.migration;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import feign.Capability;
import feign.Client;
import feign.Contract;
import feign.ExceptionPropagationPolicy;
import feign.Feign;
import feign.FeignException;
import feign.Logger;
import feign.QueryMapEncoder;
import feign.Request;
import feign.RequestInterceptor;
import feign.RequestTemplate;
import feign.ResponseInterceptor;
import feign.Retryer;
import feign.auth.BasicAuthRequestInterceptor;
import feign.codec.Decoder;
import feign.codec.Encoder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ConfigBuilder;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.openfeign.AnnotatedParameterProcessor;
import org.springframework.cloud.openfeign.CircuitBreakerNameResolver;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignBuilderCustomizer;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.cloud.openfeign.FeignErrorDecoderFactory;
import org.springframework.cloud.openfeign.FeignFormatterRegistrar;
import org.springframework.cloud.openfeign.FeignLoggerFactory;
import org.springframework.cloud.openfeign.annotation.PathVariableParameterProcessor;
import org.springframework.cloud.openfeign.clientconfig.FeignClientConfigurer;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.support.HttpMessageConverterCustomizer;
import org.springframework.cloud.openfeign.support.SpringMvcContract;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.annotation.NumberFormat;
import org.springframework.format.datetime.DateFormatter;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientManager;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.WarningItems;
import io.rpcnet.client.RpcClientInterceptor;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link FeignFeatures} and {@link LoadBalancerFeatures}, with the extension
 * points in OpenFeign's reference. Those that are set up but not expected are harmless.
 * {@link DefaultApplicationTests} has those that work over RPC.
 */
@ExtendWith(OutputCaptureExtension.class)
class FeignFeaturesTests {

	private static final String FEIGN = "spring.cloud.openfeign.";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.client.contracts[Prices].protocol=rpc",
				"rpcnet.client.contracts[Prices].addresses=127.0.0.1:1", "rpcnet.client.contracts[Stock].protocol=rpc",
				"rpcnet.client.contracts[Stock].addresses=127.0.0.1:1");

	@Test
	void eachBeanIsReportedOnceDespiteAnRpcInterceptor(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes
			.properties(FEIGN + "circuitbreaker.enabled=true", FEIGN + "oauth2.enabled=true",
					FEIGN + "compression.request.enabled=true", FEIGN + "compression.response.enabled=true")
			.start(Customized.class, "--rpcnet.warnings.ignore=http-client-option:*/accepted"));
		WarningItems.assertReported(output,
				"""
						!application/tenant                              RequestInterceptor 'tenant' does not apply.*RpcCallLocal
						!application/defaultHeader                       RpcCallLocal
						!application/defaultOAuth2AccessTokenInterceptor token
						!application/transformer                         RpcCallLocal
						application/circuitBreakerFeignTargeter          circuit breaker in an RpcClientInterceptor
						application/breakerNames                         circuit breaker
						application/errors                               business errors
						application/propagation                          business errors
						application/options                              rpcnet.client.timeout
						application/retryer                              idempotent
						application/encoder                              RpcMapperCustomizer
						application/decoder                              RpcMapperCustomizer
						application/queries                              RpcMapperCustomizer
						application/formats                              RpcMapperCustomizer
						application/converters                           RpcMapperCustomizer
						!application/responses                           Cannot be checked: ResponseInterceptor
						!application/contract                            Cannot be checked: Contract
						!application/parameters                          Cannot be checked: AnnotatedParameterProcessor
						!application/capability                          Cannot be checked: Capability
						!application/tuning                              Cannot be checked: FeignBuilderCustomizer
						!application/configurer                          Cannot be checked: FeignClientConfigurer
						!application/transport                           Cannot be checked: Client
						!Prices/Balancer                                 Cannot be checked: the load balancer
						!Stock/ownHeader                                 RpcCallLocal
						!Stock/builder                                   Cannot be checked: .*Builder
						!Stock/unknown                                   Cannot be checked: the bean 'unknown'
						!Stock/count.headers                             RpcCallLocal
						Stock/count.Options                              The Options parameter
						!Stock/sold.since.format                         The exact value is sent
						Stock/sold.at.format                             The exact value is sent
						!Stock/sold.price.format                         The exact value is sent
						!Stock/sold.period.format                        The exact value is sent
						""");
	}

	@Test
	void eachPropertyIsReportedOnce(CapturedOutput output) {
		Stream
			.of("default.requestInterceptors[0]=" + Tenant.class.getName(), "default.default-query-parameters.a=b",
					"default.default-request-headers.a=b", "default.logger-level=full",
					"default.follow-redirects=false", "default.micrometer.enabled=false", "default.read-timeout=900",
					"prices.connect-timeout=900", "prices.dismiss404=true",
					"prices.exception-propagation-policy=unwrap", "prices.future=on", "other.future=on",
					"prices.retryer=feign.Retryer$Default", "prices.error-decoder=feign.codec.ErrorDecoder$Default",
					"prices.encoder=feign.codec.Encoder$Default", "prices.decoder=feign.codec.Decoder$Default",
					"prices.query-map-encoder=feign.querymap.BeanQueryMapEncoder",
					"prices.response-interceptor=feign.RedirectionInterceptor",
					"prices.contract=" + SpringMvcContract.class.getName(),
					"prices.capabilities=" + Unchanged.class.getName())
			.forEach((property) -> this.nodes.properties(FEIGN + "client.config." + property));
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Plain.class,
				"--spring.cloud.loadbalancer.x-forwarded.enabled=true", "--spring.cloud.loadbalancer.zone=a",
				"--spring.cloud.loadbalancer.clients.prices.hint.default=fast"));
		WarningItems.assertReported(output, """
				!application/request-interceptors     RpcCallLocal
				!application/default-query-parameters RpcCallLocal
				!application/x-forwarded              RpcClientInterceptor
				Prices/connect-timeout                rpcnet.client.timeout
				Prices/exception-propagation-policy   business errors
				Prices/retryer                        idempotent
				Prices/encoder                        RpcMapperCustomizer
				Prices/decoder                        RpcMapperCustomizer
				Prices/query-map-encoder              RpcMapperCustomizer
				!Prices/response-interceptor          RpcClientInterceptor
				!Prices/contract                      RpcClientInterceptor
				!Prices/capabilities                  RpcClientInterceptor
				!Prices/future                        config.prices.future
				application/zone                      zones
				!Prices/hint                          tags
				!application/default-request-headers  RpcCallLocal
				application/read-timeout              rpcnet.client.timeout
				Prices/dismiss404                     business errors
				Prices/error-decoder                  business errors
				""");
	}

	@Test
	@Tag("slow")
	void defaultTimeoutAndHandBuiltClientAreReported(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(HandBuilt.class));
		WarningItems.assertReported(output, """
				application/timeout  60 seconds
				!Stock/stock         Cannot be checked: the client 'stock', which the application builds
				""");
	}

	@Test
	@Tag("slow")
	void clientOfAFeignClientBuilderIsReported(CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(WithBuilder.class, "--rpcnet.client.timeout=9s"));
		WarningItems.assertReported(output, "!Stock/stock Cannot be checked: the client 'stock'");

	}

	@Test
	@Tag("slow")
	void lazyClientIsReportedWhenItIsCreated(CapturedOutput output) {
		this.nodes
			.properties(FEIGN + "client.default-config=common", FEIGN + "client.config.common.dismiss404=true",
					FEIGN + "client.refresh-enabled=true", FEIGN + "lazy-attributes-resolution=true",
					"rpcnet.client.timeout=9s")
			.start(Plain.class, "--spring.main.lazy-initialization=true")
			.getBean(Prices.class);
		WarningItems.assertReported(output, "application/dismiss404 config.common.dismiss404");
	}

	@Test
	@Tag("slow")
	void lazyClientWithAnErrorIsNeverCreated() {
		ConfigurableApplicationContext caller = this.nodes.start(Plain.class,
				(builder) -> builder.sources(Tenant.class).lazyInitialization(true),
				"--" + FEIGN + "lazy-attributes-resolution=true");
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThatRuntimeException().isThrownBy(() -> caller.getBean(Prices.class))
				.havingRootCause()
				.withMessageContaining("[http-client-option:application/");
		}
	}

	@Test
	void mergedClientsPreventStartupBeforeTheyAreInjected() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Merged.class))
			.havingRootCause()
			.withMessageContaining("[merged-clients:Prices]");
	}

	@Test
	void callDuringInitializationFailsWithTheErrorsOfItsClient() {
		assertThatRuntimeException()
			.isThrownBy(
					() -> this.nodes.start(EarlyCaller.class, (builder) -> builder.sources(Merged.class, Tenant.class)))
			.withStackTraceContaining("[merged-clients:Prices]")
			.withStackTraceContaining("[http-client-option:application/");
	}

	static class EarlyCaller {

		EarlyCaller(@Qualifier("pricesFeignClient") Prices prices) {
			prices.price();
		}

	}

	@EnableAutoConfiguration
	@EnableFeignClients(clients = { Prices.class, ArchivedPrices.class, Stock.class })
	static class Merged {

	}

	@FeignClient("archive")
	public interface ArchivedPrices extends Prices {

	}

	@FeignClient("prices")
	public interface Prices {

		@GetMapping("/price")
		int price();

	}

	@FeignClient(name = "shop", contextId = "stock", url = "http://127.0.0.1:1", path = "/stock",
			qualifiers = "warehouse", primary = false)
	public interface Stock {

		@GetMapping("/count")
		int count();

	}

	@RpcContract(name = "Stock")
	@FeignClient(name = "shop", contextId = "stock", configuration = StockConfiguration.class)
	public interface CustomStock {

		@GetMapping(path = "/count", headers = "From=inside")
		int count(Request.Options options);

		@GetMapping("/sold")
		int sold(@RequestParam @DateTimeFormat(pattern = "yyyy-MM-dd") Date since,
				@RequestParam @DateTimeFormat(pattern = "yyyy-MM-dd") LocalDate until,
				@RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE_TIME) Date at,
				@RequestParam @NumberFormat(pattern = "0.00") BigDecimal price,
				@RequestParam @DurationFormat(style = DurationFormat.Style.SIMPLE) Duration period);

	}

	public static class Tenant implements RequestInterceptor {

		@Override
		public void apply(RequestTemplate request) {
			request.header("Tenant", "acme");
		}

	}

	@EnableAutoConfiguration
	@EnableFeignClients(clients = { Prices.class, Stock.class })
	static class Plain {

	}

	@EnableAutoConfiguration
	@EnableFeignClients(clients = Prices.class)
	static class HandBuilt {

		@Bean
		Stock stock() {
			return Feign.builder().contract(new SpringMvcContract()).target(Stock.class, "http://127.0.0.1:1");
		}

	}

	@EnableAutoConfiguration
	@EnableFeignClients(clients = Prices.class)
	static class WithBuilder {

		@Bean
		Stock stock(ApplicationContext context) {
			return new FeignClientBuilder(context).forType(Stock.class, "stock").url("http://127.0.0.1:1").build();
		}

	}

	static class Defaults {

		@Bean
		RequestInterceptor defaultHeader() {
			return new Tenant();
		}

	}

	static class StockConfiguration {

		@Bean
		RequestInterceptor ownHeader() {
			return new BasicAuthRequestInterceptor("user", "password");
		}

		@Bean
		Feign.Builder builder() {
			return Feign.builder();
		}

		@Bean
		Object unknown() {
			return new Object();
		}

		@Bean
		Logger.Level level() {
			return Logger.Level.FULL;
		}

	}

	static class Balancer {

	}

	@EnableAutoConfiguration
	@EnableFeignClients(clients = { Prices.class, CustomStock.class }, defaultConfiguration = Defaults.class)
	@LoadBalancerClient(name = "prices", configuration = Balancer.class)
	static class Customized {

		@Bean
		RpcClientInterceptor rpcInterceptor() {
			return (call, chain) -> chain.proceed(call.context());
		}

		@Bean
		RequestInterceptor tenant() {
			return new Tenant();
		}

		@Bean
		OAuth2AuthorizedClientManager tokens() {
			return (request) -> null;
		}

		@Bean
		RequestInterceptor accepted() {
			return new Tenant();
		}

		@Bean
		LoadBalancerFeignRequestTransformer transformer() {
			return (request, instance) -> request;
		}

		@Bean
		CircuitBreakerFactory<?, ?> breakers() {
			return new PassingBreakers();
		}

		@Bean
		CircuitBreakerNameResolver breakerNames() {
			return (client, target, method) -> client;
		}

		@Bean
		FeignErrorDecoderFactory errors() {
			return (type) -> FeignException::errorStatus;
		}

		@Bean
		ExceptionPropagationPolicy propagation() {
			return ExceptionPropagationPolicy.UNWRAP;
		}

		@Bean
		Request.Options options() {
			return new Request.Options();
		}

		@Bean
		Retryer retryer() {
			return Retryer.NEVER_RETRY;
		}

		@Bean
		Encoder encoder() {
			return (value, type, request) -> request.body("");
		}

		@Bean
		Decoder decoder() {
			return (response, type) -> 1;
		}

		@Bean
		QueryMapEncoder queries() {
			return (value) -> Map.of();
		}

		@Bean
		FeignFormatterRegistrar formats() {
			return (registry) -> registry.addFormatter(new DateFormatter());
		}

		@Bean
		HttpMessageConverterCustomizer converters() {
			return List::clear;
		}

		@Bean
		ResponseInterceptor responses() {
			return (response, chain) -> chain.next(response);
		}

		@Bean
		Contract contract() {
			return new SpringMvcContract();
		}

		@Bean
		AnnotatedParameterProcessor parameters() {
			return new PathVariableParameterProcessor();
		}

		@Bean
		Capability capability() {
			return new Unchanged();
		}

		@Bean
		FeignBuilderCustomizer tuning() {
			return Feign.Builder::dismiss404;
		}

		@Bean
		FeignClientConfigurer configurer() {
			return new FeignClientConfigurer() {
			};
		}

		@Bean
		Client transport() {
			return (request, options) -> null;
		}

		@Bean
		FeignLoggerFactory loggers() {
			return (type) -> new Logger.NoOpLogger();
		}

	}

	public static class Unchanged implements Capability {

	}

	static class PassingBreakers extends CircuitBreakerFactory<Object, ConfigBuilder<Object>> {

		@Override
		public CircuitBreaker create(String id) {
			return new CircuitBreaker() {
				@Override
				public <T> T run(Supplier<T> call, Function<Throwable, T> fallback) {
					return call.get();
				}
			};
		}

		@Override
		protected ConfigBuilder<Object> configBuilder(String id) {
			return Object::new;
		}

		@Override
		public void configureDefault(Function<String, Object> defaults) {
		}

	}

}
