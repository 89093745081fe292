package io.rpcnet.client;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.balancer.Balancing;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.NodeDiscovery;
import io.rpcnet.internal.balancer.OpenConnections;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.call.CallLocals;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.client.ClientSettings;
import io.rpcnet.internal.client.ContractSettingsReader;
import io.rpcnet.internal.client.FutureThreads;
import io.rpcnet.internal.client.TokenSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.LazyUnlessSet;
import io.rpcnet.internal.condition.OnSettingsCondition;
import io.rpcnet.internal.connection.ReadinessNotices;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.ForwardingRuntimeHints;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.injection.HttpClientFeatures;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.injection.InjectedClient;
import io.rpcnet.internal.injection.InjectionPointScanner;
import io.rpcnet.internal.injection.RpcClientFactoryBean;
import io.rpcnet.internal.injection.TaggedClients;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.proxy.NodeBroadcast;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.tls.TlsContexts;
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

	// Not lazy, so that properties of unknown contracts fail at startup, even where the
	// application creates its beans lazily
	@Bean
	@Lazy(false)
	ClientSettings rpcClientSettings(RpcClientProperties properties, ObjectProvider<ImportedContract> imported,
			ObjectProvider<PayloadCodec> codecs, Environment environment, NodeProperties node) {
		new ClientPropertiesReader(properties).directors(node);
		return settings(properties, imported, codecs, environment);
	}

	@Bean
	@Lazy
	CallPolicies rpcCallPolicies(ClientSettings settings, ObjectProvider<ImportedContract> imported,
			ObjectProvider<PayloadCodec> codecs, ConfigurableApplicationContext application) {
		return new CallPolicies(application, settings,
				(properties) -> settings(properties, imported, codecs, application.getEnvironment()),
				() -> Stream.concat(imported.stream().flatMap((contract) -> contract.read().methods().stream()),
						(application.getBeanFactory()
							.getSingleton("rpcClientFactory") instanceof ProxyRpcClientFactory created)
									? created.methods() : Stream.empty()));
	}

	private static ClientSettings settings(RpcClientProperties properties, ObjectProvider<ImportedContract> imported,
			ObjectProvider<PayloadCodec> codecs, Environment environment) {
		return new ContractSettingsReader(properties,
				RelaxedNameSource.bind(environment, ContractSettingsReader.CONTRACTS,
						RpcClientProperties.Contract.class),
				SingletonSupplier.of(() -> mimeTypes(codecs)))
			.read(RelaxedNameSource.keys(environment, ContractSettingsReader.CONTRACTS),
					() -> imported.stream().map(ImportedContract::read).toList());
	}

	// Not lazy for the same reason. A token that is missing later fails the calls
	@Bean
	@Lazy(false)
	ClientTokens rpcClientTokens(RpcClientProperties properties, ClientSettings settings,
			ObjectProvider<ServerProperties> server, ObjectProvider<TokenWithholding> withholding, CallLocals locals,
			ListableBeanFactory beans) {
		return new TokenSettingsReader(beans, locals).read(properties.token(), settings.contracts(),
				() -> new ClientPropertiesReader(properties).isEncrypted(server.getObject()),
				withholding.getIfAvailable(() -> TokenWithholding.NONE));
	}

	// Not lazy, so that a restriction that cannot be enforced prevents startup
	@Bean
	@Lazy(false)
	PeerIdentityPolicy rpcContractServers(RpcClientProperties properties, NodeProperties node, ClientSettings settings,
			Environment environment, ObjectProvider<ServerProperties> server, ObjectProvider<EventLoops> loops,
			ObjectProvider<ImportedContract> imported) {
		ClientPropertiesReader reader = new ClientPropertiesReader(properties);
		return new PeerIdentityPolicyReader().client(settings, !reader.directors(node).isEmpty())
			.director(environment)
			.imported(imported)
			.warnIfEmpty(environment)
			.read(() -> reader.isEncrypted(server.getObject()), () -> loops.getObject().areInMemory());
	}

	@Bean
	@Lazy
	RpcConnectionFactory rpcConnectionFactory(RpcClientProperties properties, ClientSettings settings,
			ServerProperties server, TlsContexts tlsContexts, ObjectProvider<EventLoops> loops,
			ConfigurableListableBeanFactory beans) {
		ClientPropertiesReader reader = new ClientPropertiesReader(properties);
		boolean encrypted = reader.isEncrypted(server) && !loops.getObject().areInMemory();
		return reader.connectionFactory(settings, loops::getObject,
				encrypted ? reader.tls("The RPC client", tlsContexts) : null,
				new CallerIntroductions(properties, beans));
	}

	// Not lazy, so that a wrong value fails at startup
	@Bean
	@Lazy(false)
	Balancing rpcBalancing(RpcClientProperties properties, NodeProperties node) {
		return new ClientPropertiesReader(properties).balancing(node);
	}

	@Bean
	OpenConnections rpcOpenConnections() {
		return new OpenConnections();
	}

	@Bean
	@Lazy
	NodeSource rpcNodeSource(RpcClientProperties properties, NodeProperties node, ClientSettings settings,
			ObjectProvider<ClusterMembership> membership, ObjectProvider<NodeDiscovery> discovery,
			ObjectProvider<ImportedContract> imported, Environment environment, ConfigurableListableBeanFactory beans) {
		return new NodeSource(properties, new ClientPropertiesReader(properties).directors(node), settings, membership,
				discovery, imported, environment, new HttpClientFeatures(beans));
	}

	@Bean
	@Lazy
	NodeConnectionsFactory rpcNodeConnectionsFactory(RpcClientProperties properties, ClientSettings settings,
			ClientTokens tokens, ObjectProvider<EventLoops> loops, OpenConnections open,
			ObjectProvider<NodeMonitor.Source> monitors, Balancing balancing, BeanFactory beans) {
		return new NodeConnectionsFactory(properties, settings, tokens, loops, open, monitors, balancing,
				new DroppedOneWayCalls(Side.CLIENT, CallObservers.monitor(beans)));
	}

	@Bean
	@Lazy
	FutureThreads rpcFutureThreads() {
		return new FutureThreads();
	}

	@Bean(name = RpcClientFactoryBean.CONNECTIONS, destroyMethod = "close")
	@Lazy
	@DependsOn("rpcFutureThreads")
	NodeConnections rpcNodeConnections(NodeConnectionsFactory factory, NodeSource source,
			ObjectProvider<RpcConnectionFactory> connections, ObjectProvider<AttachedWorkers> attached,
			ObjectProvider<Reachability> reachability, PeerIdentityPolicy servers,
			ObjectProvider<ReadinessNotices> readiness) {
		return factory.forClients(source, connections, attached, reachability, servers, readiness);
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(RpcClientFactory.class)
	RpcClientFactory rpcClientFactory(NodeConnections connections, CallPolicies policies,
			ObjectProvider<PayloadCodec> codecs, ObjectProvider<RpcClientInterceptor> interceptors, ClientTokens tokens,
			ConfigurableApplicationContext application, ObjectProvider<Regions> regions) {
		ProxyRpcClientFactory factory = new ProxyRpcClientFactory(connections,
				PayloadCodecs.with(codecs.orderedStream().toList(), new ApplicationJackson(application)),
				policies.client(), interceptors.orderedStream().toList(), CallObservers.monitor(application),
				CallObservers.tracer(application), tokens, regions.getIfAvailable(), application.getBeanFactory());
		Readiness readiness = new Readiness(factory, new RelayCheck(application.getBeanProvider(RouteTable.class),
				application instanceof ReactiveWebApplicationContext));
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
	@ImportRuntimeHints(ForwardingRuntimeHints.class)
	ForwardingClient rpcForwardingClient(NodeConnections connections, CallPolicies policies, ClientTokens tokens,
			BeanFactory beans, ObjectProvider<Regions> regions) {
		return new ForwardingClient(connections, policies.client(), tokens.withholding(), CallObservers.monitor(beans),
				CallObservers.tracer(beans), regions.getIfAvailable());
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

	@Bean
	@Lazy
	TaggedClients rpcTaggedClients(AutowireCapableBeanFactory beans) {
		return new TaggedClients(beans);
	}

	// The expression in @RpcClient refers to the name of this bean
	@Bean(autowireCandidate = false)
	@Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
	InjectedClient rpcInjectedClient(InjectionPoint point, ConfigurableBeanFactory beans, TaggedClients tagged) {
		return new InjectedClient(point, beans, tagged);
	}

	private static List<String> mimeTypes(ObjectProvider<PayloadCodec> codecs) {
		return PayloadCodecs.with(codecs.orderedStream().toList()).stream().map(PayloadCodec::mimeType).toList();
	}

	/**
	 * Separate, because Spring loads the class that declares a post-processor early.
	 */
	@Configuration(proxyBeanMethods = false)
	static class InjectionPoints {

		@Bean(InjectionPointScanner.NAME)
		@ConditionalOnMissingBean(name = InjectionPointScanner.NAME, search = SearchStrategy.CURRENT)
		static InjectionPointScanner rpcInjectionPointScanner() {
			return new InjectionPointScanner();
		}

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
		RequestCallerFilter rpcRequestCallerFilter(ClientTokens tokens) {
			return new RequestCallerFilter(tokens.needRequestCaller());
		}

	}

	/**
	 * Separate, because its bean must not be lazy.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = RelayCheck.PROPAGATION, havingValue = "auto")
	static class ContextPropagation {

		@Bean
		SmartInitializingSingleton rpcContextPropagationCheck() {
			return RelayCheck::warnIfPropagationIsOff;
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
			RelayCheck relay) implements ApplicationListener<ApplicationReadyEvent> {

		@Override
		public void onApplicationEvent(ApplicationReadyEvent ready) {
			run();
		}

		private void run() {
			this.factory.ready();
			this.factory.check(this.relay);
		}

	}

}
