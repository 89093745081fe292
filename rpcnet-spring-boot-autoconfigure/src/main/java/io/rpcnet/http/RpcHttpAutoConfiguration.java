package io.rpcnet.http;

import java.util.List;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.security.authorization.AuthorizationManagerFactory;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;
import org.springframework.web.servlet.handler.AbstractHandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;
import reactor.core.scheduler.Scheduler;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.check.service.HttpStartupReport;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.condition.OnHttpContractsCondition;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.http.HttpAuthenticator;
import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.OpenStreams;
import io.rpcnet.internal.http.Problems;
import io.rpcnet.internal.http.RequestHeadReader;
import io.rpcnet.internal.http.StallWatch;
import io.rpcnet.internal.http.adapter.ReactiveGatewayMapping;
import io.rpcnet.internal.http.adapter.ServletGatewayAdapter;
import io.rpcnet.internal.http.adapter.ServletGatewayMapping;
import io.rpcnet.internal.http.adapter.ServletSecurity;
import io.rpcnet.internal.http.catalog.ForwardedContracts;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.http.openapi.OpenApiDocuments;
import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.observability.TracePropagation;
import io.rpcnet.internal.operations.RegionCatalogs;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.FilterChainCallers;
import io.rpcnet.internal.server.HttpAcceptor;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.transport.ServerProperties;

/**
 * Auto-configuration that offers the contracts in {@code rpcnet.http.contracts} as JSON
 * over HTTP, on the application's web server.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = RpcServiceAutoConfiguration.class)
@Conditional(OnHttpContractsCondition.class)
@EnableConfigurationProperties({ HttpProperties.class, ServerProperties.class, RpcClientProperties.class })
public final class RpcHttpAutoConfiguration {

	private static final String MVC_ROUTES = "rpcHttpHandlerMapping";

	private static final String WEBFLUX_ROUTES = "rpcHttpReactiveRoutes";

	@Bean
	HttpSettings rpcHttpSettings(HttpProperties properties, ServerProperties server, RpcClientProperties client,
			ObjectProvider<ClientRuntime> runtime) {
		ClientRuntime refreshed = runtime.getIfAvailable();
		return HttpSettings.of(properties, server.maxPayloadSize(),
				(refreshed != null) ? refreshed.policies().client().derive(ClientSettings::timeout) : client::timeout);
	}

	// Not a failure, because tests may start the application without its web server
	@Bean
	StartupCheck rpcHttpAvailabilityCheck(ListableBeanFactory beans) {
		return (application) -> {
			if (!beans.containsBean(MVC_ROUTES) && !beans.containsBean(WEBFLUX_ROUTES)) {
				return List.of(Finding.warning(StartupWarning.INEFFECTIVE_PROPERTY, "rpcnet.http.contracts",
						"'rpcnet.http.contracts' has no effect, because %s"
							.formatted((beans.getBeanNamesForType(RouteTable.class).length == 0)
									? "this application neither exports nor forwards a contract"
									: "this application runs neither Spring MVC nor Spring WebFlux. "
											+ "Add spring-boot-starter-webmvc or spring-boot-starter-webflux")));
			}
			return List.of();
		};
	}

	/**
	 * The parts that do not depend on the web stack.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication
	@ConditionalOnRpcServer
	static class Gateway {

		@Bean
		OfferedContracts rpcOfferedContracts(HttpSettings settings, ServerRuntime runtime,
				ObjectProvider<ForwardingClient> client, ObjectProvider<Regions> regions,
				ObjectProvider<ClusterMembership> membership) {
			ObjectMapper json = PayloadCodecs.jsonMapper();
			RouteForwarder forwarder = runtime.forwarder();
			ForwardedContracts forwarded = (forwarder != null) ? new ForwardedContracts(settings, forwarder,
					client.getObject(), new RegionCatalogs(regions.getObject(), json), membership.getObject().nodes())
					: null;
			return new OfferedContracts(settings, runtime.routes(), json, forwarded);
		}

		@Bean
		HttpAuthenticator rpcHttpAuthenticator(ServerRuntime runtime, Environment environment) {
			return new HttpAuthenticator(runtime.gate(), (runtime.contexts() != null)
					? new FilterChainCallers(JwtProperties.of(environment).authorityPrefix(), runtime.gate()) : null);
		}

		@Bean
		OpenStreams rpcHttpStreams() {
			return new OpenStreams();
		}

		@Bean
		OpenApiDocuments rpcOpenApiDocuments(HttpSettings settings, OfferedContracts contracts,
				Environment environment) {
			return new OpenApiDocuments(settings, contracts, environment);
		}

		@Bean
		HttpGateway rpcHttpGateway(HttpSettings settings, OfferedContracts contracts, HttpAuthenticator authenticator,
				ServerRuntime runtime, RequestLimits limits, CallLocals locals, OpenStreams streams,
				OpenApiDocuments documents) {
			return new HttpGateway(settings, contracts, authenticator, new HttpAcceptor(runtime, limits), documents,
					streams, limits::isDraining, locals, new Problems(), new StallWatch());
		}

		@Bean
		RequestHeadReader rpcHttpRequestReader(HttpSettings settings, ObjectProvider<TracePropagation> traces) {
			return new RequestHeadReader(settings, traces.getIfAvailable());
		}

		@Bean
		HttpStartupReport rpcHttpStartupReport(HttpSettings settings, OfferedContracts contracts,
				HttpAuthenticator authenticator, ObjectProvider<AccessRules> rules, RouteTable routes,
				ConfigurableListableBeanFactory beans) {
			return new HttpStartupReport(settings, contracts, authenticator, rules.getIfAvailable(), routes,
					new ApplicationBeans(beans).hasFilterChain());
		}

	}

	/**
	 * For Spring MVC.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DispatcherServlet.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnRpcServer
	static class Mvc {

		@Bean
		ServletGatewayAdapter rpcHttpHandlerAdapter(HttpGateway gateway, RequestHeadReader heads, BeanFactory beans) {
			boolean secured = ClassUtils.isPresent(HttpTokens.CHAIN, getClass().getClassLoader());
			return new ServletGatewayAdapter(gateway, heads, secured ? security(beans) : null);
		}

		// Not injected, because Spring Security is optional
		private static ServletSecurity security(BeanFactory beans) {
			ResolvableType forRequests = ResolvableType.forClassWithGenerics(AuthorizationManagerFactory.class,
					RequestAuthorizationContext.class);
			ResolvableType general = ResolvableType.forClassWithGenerics(AuthorizationManagerFactory.class,
					Object.class);
			return new ServletSecurity(beans.getBeanProvider(SecurityContextHolderStrategy.class),
					beans.getBeanProvider(forRequests), beans.getBeanProvider(general));
		}

		@Bean(MVC_ROUTES)
		ServletGatewayMapping rpcHttpHandlerMapping(HttpSettings settings, OfferedContracts contracts,
				ServerRuntime runtime, RequestHeadReader heads, ServletGatewayAdapter adapter,
				@Qualifier("routerFunctionMapping") ObjectProvider<AbstractHandlerMapping> configured,
				ObjectProvider<RequestMappingInfoHandlerMapping> controllers,
				ObjectProvider<RouterFunctionMapping> routers) {
			return new ServletGatewayMapping(settings, contracts, runtime.routes(), heads, adapter,
					configured.getIfAvailable(), controllers, routers);
		}

		@Bean
		StartupCheck rpcHttpSchedulerCheck(@Qualifier("rpcHandlerScheduler") Scheduler handlers) {
			return (application) -> {
				if (!HandlerSchedulers.usesLentThreads(handlers)) {
					return List.of(Finding.warning(StartupWarning.HTTP_SCHEDULER, "",
							"Blocking handlers of HTTP calls run on the application's 'rpcHandlerScheduler', so they "
									+ "see neither the request scope nor those thread-locals of filters and interceptors "
									+ "that lack a ThreadLocalAccessor"));
				}
				return List.of();
			};
		}

	}

	/**
	 * For Spring WebFlux.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DispatcherHandler.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	@ConditionalOnRpcServer
	static class WebFlux {

		@Bean(WEBFLUX_ROUTES)
		ReactiveGatewayMapping rpcHttpReactiveRoutes(HttpSettings settings, OfferedContracts contracts,
				HttpGateway gateway, RequestHeadReader heads, ApplicationContext application,
				ObjectProvider<org.springframework.web.reactive.result.method.RequestMappingInfoHandlerMapping> controllers,
				ObjectProvider<org.springframework.web.reactive.function.server.support.RouterFunctionMapping> routers,
				ObjectProvider<WebFluxConfigurer> configurers) {
			return new ReactiveGatewayMapping(settings, contracts, gateway, heads,
					(exchange) -> exchange.getApplicationContext() == application, controllers, routers, configurers);
		}

	}

}
