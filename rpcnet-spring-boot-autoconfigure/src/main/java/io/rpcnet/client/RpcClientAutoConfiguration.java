package io.rpcnet.client;

import java.util.List;

import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.codec.ApplicationJacksonFactory;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.condition.LazyUnlessSet;
import io.rpcnet.internal.condition.OnSettingsCondition;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.context.DetachedTask;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.ForwardingRuntimeHints;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.injection.AdvisedClients;
import io.rpcnet.internal.injection.FallbackBeans;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.injection.InjectedClient;
import io.rpcnet.internal.injection.InjectionPointScanner;
import io.rpcnet.internal.injection.TaggedClients;
import io.rpcnet.internal.lifecycle.DeferredBeans;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.proxy.NodeBroadcast;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.internal.wiring.ListedErrorsReader;
import io.rpcnet.internal.wiring.ServerNotices;
import io.rpcnet.observability.AccessLogProperties;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.ServerProperties;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of typed clients. Nothing is started before the first client is
 * created.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = TransportAutoConfiguration.class, afterName = "io.rpcnet.cluster.ClusterAutoConfiguration")
@Import(CallLocals.class)
@LazyUnlessSet(ContractSettingsReader.CLIENT)
@EnableConfigurationProperties({ RpcClientProperties.class, NodeProperties.class, SerializationProperties.class })
public final class RpcClientAutoConfiguration {

	private final TaggedClients tagged = new TaggedClients();

	@Bean(InjectionPointScanner.NAME)
	@ConditionalOnMissingBean(name = InjectionPointScanner.NAME, search = SearchStrategy.CURRENT)
	static InjectionPointScanner rpcInjectionPointScanner() {
		return new InjectionPointScanner();
	}

	// Not lazy, so that invalid properties fail at startup, even where the application
	// creates its beans lazily
	@Bean(ClientRuntime.NAME)
	@Lazy(false)
	ClientRuntime rpcClientRuntime(RpcClientProperties properties, NodeProperties node, CallLocals locals,
			ConfigurableApplicationContext application, ObjectProvider<ImportedContract> imports,
			ObjectProvider<PayloadCodec> codecs, ObjectProvider<ServerProperties> server,
			ObjectProvider<EventLoops> loops, ObjectProvider<TlsContexts> tlsContexts,
			ObjectProvider<TokenWithholding> withholding, ObjectProvider<RouteTable> routes,
			ObjectProvider<RequestLimits> limits, ObjectProvider<RouteForwarder> forwarder,
			ObjectProvider<SecurityRefresh> security, ObjectProvider<AuditTrail> audit) {
		CallPolicies.Server serverParts = new CallPolicies.Server(routes, limits, forwarder,
				OwnBeans.contain(RouteTable.class, application));
		return new ClientRuntimeFactory(properties, application, imports, codecs, server, loops, tlsContexts,
				withholding, serverParts, security, audit)
			.create(node, locals);
	}

	@Bean
	@Lazy
	NodeConnections rpcNodeConnections(RpcClientProperties properties, NodeProperties node, ClientRuntime runtime,
			Environment environment, ObjectProvider<ClusterMembership> membership,
			ObjectProvider<NodeDiscovery> discovery, ObjectProvider<ImportedContract> imports,
			ObjectProvider<EventLoops> loops, ObjectProvider<ServerNotices> notices,
			ObjectProvider<NodeMonitor.Source> nodeMonitors, ConfigurableListableBeanFactory beans) {
		NodeSource source = new NodeSource(properties, new ClientPropertiesReader(properties).directors(node),
				runtime.settings(), environment, membership, discovery, imports, beans);
		NodeConnectionsFactory factory = new NodeConnectionsFactory(properties, runtime, loops, nodeMonitors);
		return factory.forClients(source.open(), source.isGossip(), OwnBeans.provider(AttachedWorkers.class, beans),
				notices, OwnBeans.provider(Reachability.class, beans));
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(RpcClientFactory.class)
	RpcClientFactory rpcClientFactory(NodeConnections connections, ClientRuntime runtime,
			ObjectProvider<PayloadCodec> codecs, ObjectProvider<RpcClientInterceptor> interceptors,
			ConfigurableApplicationContext application, ObjectProvider<Regions> regions,
			ObjectProvider<RouteTable> routes, ObjectProvider<StartupWarnings> warnings, Environment environment,
			ObjectProvider<AccessLogProperties> accessLog, ObjectProvider<CallMonitor> monitors,
			ObjectProvider<CallTracer> tracers) {
		ConfigurableListableBeanFactory beans = application.getBeanFactory();
		List<PayloadCodec> formats = PayloadCodecs.with(codecs.orderedStream().toList(),
				ApplicationJacksonFactory.create(beans));
		DeferredBeans fallbacks = DeferredBeans.of(application);
		ProxyRpcClientFactory factory = new ProxyRpcClientFactory(connections, formats,
				ListedErrorsReader.read(environment, beans.getBeanClassLoader()), runtime.policies().client(),
				interceptors.orderedStream().toList(), CallObservers.monitor(accessLog, environment, monitors),
				CallObservers.tracer(tracers), runtime.tokens().get(), regions.getIfAvailable(),
				(contract) -> FallbackBeans.find(contract, beans, fallbacks), StartupWarnings.of(warnings));
		beans.addBeanPostProcessor(new AdvisedClients(beans, StartupWarnings.of(warnings)));
		Readiness readiness = new Readiness(factory,
				new RelayCheck(routes, application instanceof ReactiveWebApplicationContext));
		application.addApplicationListener(readiness);
		StartupWarnings.current().expect(() -> factory.check(readiness.relay()));
		// The first client may be requested when the event has been published
		if (application.isRunning()) {
			readiness.run();
		}
		return factory;
	}

	@Bean
	@Lazy
	@ConditionalOnForwarding
	@OncePer(RpcServer.class)
	@ImportRuntimeHints(ForwardingRuntimeHints.class)
	ForwardingClient rpcForwardingClient(NodeConnections connections, ClientRuntime runtime,
			ObjectProvider<Regions> regions, Environment environment, ObjectProvider<AccessLogProperties> accessLog,
			ObjectProvider<CallMonitor> monitors, ObjectProvider<CallTracer> tracers) {
		return new ForwardingClient(connections, runtime.policies().client(), runtime.tokens().get().withholding(),
				CallObservers.monitor(accessLog, environment, monitors), CallObservers.tracer(tracers),
				regions.getIfAvailable());
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	RpcBroadcast rpcBroadcast(RpcClientFactory clients) {
		if (clients instanceof ProxyRpcClientFactory own) {
			return new NodeBroadcast(own);
		}
		throw new IllegalStateException(
				"An application that declares an RpcClientFactory must also declare an RpcBroadcast");
	}

	// The expression in @RpcClient refers to the name of this bean
	@Bean(autowireCandidate = false)
	@Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
	InjectedClient rpcInjectedClient(InjectionPoint point, ConfigurableListableBeanFactory beans) {
		return new InjectedClient(point, beans, this.tagged);
	}

	// Spring Boot combines all decorators, and the first one runs within the others. A
	// fallback, so that another decorator can be injected by type
	@Bean
	@Fallback
	@Order(Ordered.HIGHEST_PRECEDENCE)
	@ConditionalOnBooleanProperty("spring.task.execution.propagate-context")
	static TaskDecorator rpcDeadlineTaskDecorator() {
		return DetachedTask::new;
	}

	/**
	 * For Spring WebFlux.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	@Conditional(OnSettingsCondition.class)
	static class WebFlux {

		// A fallback, so that the application's own filter can be injected by type
		@Bean
		@Fallback
		RequestCallerFilter rpcRequestCallerFilter(ClientRuntime runtime) {
			return new RequestCallerFilter(runtime.tokens().get().needRequestCaller());
		}

	}

	/**
	 * Separate, because its bean must not be lazy.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = RelayCheck.PROPAGATION, havingValue = "auto")
	static class ContextPropagation {

		@Bean
		StartupCheck rpcContextPropagationCheck() {
			return (application) -> RelayCheck.checkPropagation();
		}

	}

	/**
	 * Prepares the clients when the application is ready. Registered with the first
	 * client, so that an application without clients has no such listener.
	 *
	 * @param factory creates the clients
	 * @param relay checks the methods that relay tokens
	 */
	private record Readiness(ProxyRpcClientFactory factory,
			RelayCheck relay) implements ApplicationListener<SpringApplicationEvent> {

		@Override
		public void onApplicationEvent(SpringApplicationEvent event) {
			// An application whose runner never returns does not become ready
			if (event instanceof ApplicationStartedEvent) {
				this.factory.check(this.relay);
			}
			else if (event instanceof ApplicationReadyEvent) {
				run();
			}
		}

		private void run() {
			this.factory.ready();
			this.factory.check(this.relay);
		}

	}

}
