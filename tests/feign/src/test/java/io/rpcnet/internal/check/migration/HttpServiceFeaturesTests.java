package io.rpcnet.internal.check.migration;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.codec.CodecCustomizer;
import org.springframework.boot.http.converter.autoconfigure.ClientHttpMessageConvertersCustomizer;
import org.springframework.boot.restclient.RestClientCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.circuitbreaker.httpservice.HttpServiceFallback;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.service.registry.HttpServiceGroup;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import org.springframework.web.service.registry.ImportHttpServices;
import org.springframework.web.util.UriBuilderFactory;

import io.rpcnet.NodesExtension;
import io.rpcnet.WarningItems;
import io.rpcnet.client.RpcClientInterceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link HttpServiceFeatures}, with the extension points in the references of
 * Spring's HTTP service clients. Status handlers, argument resolvers and adapter
 * decorators are set through a group configurer or a hand-built factory.
 */
@ExtendWith(OutputCaptureExtension.class)
class HttpServiceFeaturesTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.client.contracts[Rates].protocol=rpc",
				"rpcnet.client.contracts[Rates].addresses=127.0.0.1:1", "rpcnet.client.contracts[Taxes].protocol=rpc",
				"rpcnet.client.contracts[Taxes].addresses=127.0.0.1:1", "rpcnet.client.contracts[Fees].protocol=rpc",
				"rpcnet.client.contracts[Fees].addresses=127.0.0.1:1");

	@Test
	void eachExtensionIsReportedOnceDespiteAnRpcInterceptor(CapturedOutput output) {
		Stream
			.of("base-url=http://127.0.0.1:1", "redirects=dont-follow", "default-header.Tenant=acme",
					"apiversion.insert.header=Version", "connect-timeout=1s", "read-timeout=1s",
					"cookie-handling=enable", "ssl.bundle=node")
			.forEach((property) -> this.nodes.properties("spring.http.serviceclient.rates." + property));
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Customized.class,
				this.nodes.certificate("localhost"), "--spring.http.clients.read-timeout=2s"));
		WarningItems.assertReported(output, """
				!application/restGroups      Cannot be checked: HttpServiceGroupConfigurer
				!application/webGroups       Cannot be checked: HttpServiceGroupConfigurer
				!application/restHeader      Cannot be checked: RestClientCustomizer
				!application/webHeader       Cannot be checked: WebClientCustomizer
				!application/transport       Cannot be checked: ClientHttpRequestFactoryBuilder
				!application/connector       Cannot be checked: ClientHttpConnector
				application/converters       RpcMapperCustomizer
				application/codecs           RpcMapperCustomizer
				application/read-timeout     spring.http.clients.read-timeout.*rpcnet.client.timeout
				application/timeout          rpcnet.client.timeout
				application/checkout         HttpServiceProxyRegistry, whose clients stay on HTTP
				!Rates/default-header        RpcCallLocal
				!Rates/apiversion            @RpcContract
				Rates/connect-timeout        rpcnet.client.timeout
				!Rates/cookie-handling       RpcClientInterceptor
				Rates/ssl                    rpcnet.client.ssl.bundle
				Rates/fallback               RpcFallback
				!Rates/Rates.headers         RpcCallLocal
				!Rates/rate.version          @RpcContract
				!Taxes/tax.UriBuilderFactory node tags
				!Taxes/tax.HttpMethod        Remove it
				!Fees/fees                   which the application builds
				!Fees/fee.target.target      instead of selecting the server
				Rates/read-timeout           rpcnet.client.timeout
				""");
		assertThat(output).contains("The client that HttpServiceProxyRegistry returns stays on HTTP");
	}

	@HttpExchange(headers = "From=inside")
	public interface Rates {

		@GetExchange(url = "/rate", accept = "application/json", version = "2")
		int rate();

	}

	public interface Taxes {

		@HttpExchange("/tax")
		int tax(UriBuilderFactory target, HttpMethod method);

	}

	public interface Fees {

		@GetExchange
		int fee(URI target);

	}

	@EnableAutoConfiguration
	@ImportHttpServices(group = "rates", types = Rates.class)
	@ImportHttpServices(group = "taxes", types = Taxes.class, clientType = HttpServiceGroup.ClientType.WEB_CLIENT)
	@HttpServiceFallback(value = Object.class, group = "rates")
	@HttpServiceFallback(value = Object.class, group = "other")
	static class Customized {

		@Bean
		RpcClientInterceptor rpcInterceptor() {
			return (call, chain) -> chain.proceed(call.context());
		}

		@Bean
		RestClientHttpServiceGroupConfigurer restGroups() {
			return (groups) -> groups
				.forEachClient((group, client) -> client.defaultStatusHandler((response) -> false));
		}

		@Bean
		WebClientHttpServiceGroupConfigurer webGroups() {
			return (groups) -> groups.forEachProxyFactory(
					(group, factory) -> factory.customArgumentResolver((argument, parameter, request) -> false));
		}

		@Bean
		RestClientCustomizer restHeader() {
			return (client) -> client.defaultHeader("Tenant", "acme");
		}

		@Bean
		WebClientCustomizer webHeader() {
			return (client) -> client.defaultHeader("Tenant", "acme");
		}

		@Bean
		ClientHttpRequestFactoryBuilder<?> transport() {
			return ClientHttpRequestFactoryBuilder.jdk();
		}

		@Bean
		ClientHttpConnector connector() {
			return new JdkClientHttpConnector();
		}

		@Bean
		ClientHttpMessageConvertersCustomizer converters() {
			return (converters) -> converters.addCustomConverter(new StringHttpMessageConverter());
		}

		@Bean
		CodecCustomizer codecs() {
			return (codecs) -> codecs.defaultCodecs().maxInMemorySize(1);
		}

		@Bean
		List<Rates> checkout(HttpServiceProxyRegistry registry) {
			return List.of(registry.getClient(Rates.class));
		}

		@Bean
		Fees fees() {
			return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(RestClient.create()))
				.build()
				.createClient(Fees.class);
		}

	}

}
