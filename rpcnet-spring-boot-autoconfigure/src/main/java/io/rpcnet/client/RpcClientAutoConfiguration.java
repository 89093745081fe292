package io.rpcnet.client;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.unit.DataSize;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JacksonModule;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.balancer.Balancing;
import io.rpcnet.internal.balancer.DirectorNodes;
import io.rpcnet.internal.balancer.MemberConnector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.NodeDiscovery;
import io.rpcnet.internal.balancer.OpenConnections;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.ClientSettings;
import io.rpcnet.internal.client.ContractSettings;
import io.rpcnet.internal.client.ContractSettingsReader;
import io.rpcnet.internal.client.TokenSettingsReader;
import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.LazyUnlessSet;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.ForwardingRuntimeHints;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.injection.InjectedClient;
import io.rpcnet.internal.injection.RpcClientFactoryBean;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.proxy.NodeBroadcast;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.server.RouteTable;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.tls.TlsContext;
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
@LazyUnlessSet(ContractSettingsReader.CLIENT)
@EnableConfigurationProperties({ RpcClientProperties.class, NodeProperties.class })
public final class RpcClientAutoConfiguration {

	private static final String DIRECTORS = "rpcnet.client.directors";

	private static final Logger logger = LoggerFactory.getLogger(RpcClientAutoConfiguration.class);

	private static final Duration LONGEST_SLOW_START = Duration.ofDays(1);

	private static final DataSize SMALLEST_PAYLOAD = DataSize.ofBytes(1024);

	// Not lazy, so that settings of unknown contracts fail at startup, even where the
	// application creates its beans lazily
	@Bean
	@Lazy(false)
	ClientSettings rpcClientSettings(RpcClientProperties properties, ObjectProvider<ImportedContract> imported,
			ObjectProvider<PayloadCodec> codecs, Environment environment, NodeProperties node) {
		directorAddresses(properties, node);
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
			ObjectProvider<ServerProperties> server, ListableBeanFactory beans) {
		return new TokenSettingsReader(beans).read(properties.token(), settings.contracts(),
				() -> isEncrypted(properties, server.getObject()));
	}

	static boolean isEncrypted(RpcClientProperties properties, ServerProperties server) {
		return (properties.ssl().enabled() != null) ? properties.ssl().enabled() : server.ssl().enabled();
	}

	@Bean
	@Lazy
	RpcConnectionFactory rpcConnectionFactory(RpcClientProperties properties, ClientSettings settings,
			ServerProperties server, TlsContexts tlsContexts, ObjectProvider<EventLoops> loops,
			ListableBeanFactory beans) {
		boolean encrypted = isEncrypted(properties, server) && !loops.getObject().areInMemory();
		return connectionFactory(properties, settings, loops::getObject,
				encrypted ? tlsContexts.getForClient("The RPC client", "rpcnet.client.ssl", properties.ssl().bundle(),
						properties.ssl().peerIdentities()) : null,
				SingletonSupplier.of(() -> isMemberWithListener(properties, beans))::obtain);
	}

	// Only nodes of the same cluster can ask this one for the calls that it makes
	private static boolean isMemberWithListener(RpcClientProperties properties, ListableBeanFactory beans) {
		return properties.discovery() == RpcClientProperties.Discovery.GOSSIP && properties.directors().isEmpty()
				&& beans.getBeanNamesForType(ClusterMembership.class, true, false).length > 0
				&& beans.getBeanNamesForType(RouteTable.class, true, false).length > 0;
	}

	static RpcConnectionFactory connectionFactory(RpcClientProperties properties, ClientSettings settings,
			Supplier<EventLoops> loops, @Nullable TlsContext tls, BooleanSupplier countsItself) {
		return new RpcConnectionFactory(loops, () -> tls, settings.dataMimeType(),
				ContractSettingsReader.positive(properties.keepaliveInterval(), "rpcnet.client.keepalive-interval"),
				ContractSettingsReader.positive(properties.keepaliveMaxLifetime(),
						"rpcnet.client.keepalive-max-lifetime"),
				RpcConnectionFactory.clientLimits(maxPayload(properties)), countsItself);
	}

	// Not lazy, so that a wrong value fails at startup
	@Bean
	@Lazy(false)
	Balancing rpcBalancing(RpcClientProperties properties, NodeProperties node) {
		RpcClientProperties.LoadBalancing balancing = properties.loadBalancing();
		if (balancing.slowStart().isNegative() || balancing.slowStart().compareTo(LONGEST_SLOW_START) > 0) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.client.load-balancing.slow-start",
					balancing.slowStart(), "It must be from 0, which switches slow start off, to 24h.");
		}
		if (balancing.preferZone() && node.zone() == null) {
			logger.warn("'rpcnet.client.load-balancing.prefer-zone' has no effect: set 'rpcnet.node.zone', too.");
		}
		return Balancing.of(balancing.strategy(), balancing.slowStart(), balancing.preferZone() ? node.zone() : null);
	}

	@Bean
	OpenConnections rpcOpenConnections() {
		return new OpenConnections();
	}

	@Bean(name = RpcClientFactoryBean.CONNECTIONS, destroyMethod = "close")
	@Lazy
	NodeConnections rpcNodeConnections(ClientSettings settings, ObjectProvider<ClusterMembership> membership,
			ObjectProvider<RpcConnectionFactory> factory, ObjectProvider<EventLoops> loops, OpenConnections open,
			RpcClientProperties properties, ClientTokens tokens, ObjectProvider<NodeDiscovery> discovery,
			ObjectProvider<ImportedContract> imported, ObjectProvider<Reachability> reachability,
			ObjectProvider<NodeMonitor.Source> monitors, Balancing balancing, NodeProperties node,
			ObjectProvider<AttachedWorkers> attached) {
		DirectorNodes directors = directors(properties, node);
		ClusterMembership member = (directors != null) ? directors : switch (properties.discovery()) {
			case GOSSIP -> membership.getIfAvailable();
			case STATIC -> null;
			case SPRING_CLOUD -> discovery.getIfAvailable(RpcClientAutoConfiguration::withoutDiscovery)
				.follow(imported.stream()
					.map(ImportedContract::read)
					.filter((contract) -> settings.contract(contract.name()).addresses().isEmpty())
					.map((contract) -> served(contract, settings))
					.toList());
		};
		if (member == null && !settings.hasAddresses()) {
			// There is nothing to connect to, so TLS need not be configured
			return new NodeConnections(null,
					(address, mimeType) -> Mono.error(new IllegalStateException("Not a member of a cluster")),
					loops::getObject, open);
		}
		// Created before the connections, so that they are destroyed after them
		EventLoops shared = loops.getObject();
		RpcConnectionFactory connections = factory.getObject();
		// Members may move to other hosts, so only fixed addresses, which are those with
		// a MIME type, have their host names verified
		boolean verifyHost = properties.ssl().verifyHostNames();
		MemberConnector members = new MemberConnector(connections, tokens.ofConnections());
		AttachedWorkers workers = attached.getIfAvailable();
		NodeConnections created = new NodeConnections(member, (address, mimeType) -> {
			Mono<RSocket> worker = (workers != null) ? workers.connect(address) : null;
			return (worker != null) ? worker : (mimeType != null) ? connections.connect(address, mimeType, verifyHost)
					: members.connect(address, (directors != null && verifyHost) ? directors.host(address) : null);
		}, () -> shared, open, monitors.getIfAvailable(() -> (label) -> NodeMonitor.NONE), balancing);
		if (directors == null && properties.discovery() == RpcClientProperties.Discovery.GOSSIP) {
			// Nodes from other sources have other ids than members
			reachability.ifAvailable(created::reportTo);
		}
		return created;
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(RpcClientFactory.class)
	RpcClientFactory rpcClientFactory(NodeConnections connections, ClientSettings settings,
			ObjectProvider<PayloadCodec> codecs, ObjectProvider<RpcClientInterceptor> interceptors,
			ObjectProvider<CallMonitor> monitors, ObjectProvider<CallTracer> tracers, ClientTokens tokens,
			ConfigurableApplicationContext application, ObjectProvider<JacksonModule> modules,
			ObjectProvider<Regions> regions) {
		ProxyRpcClientFactory factory = new ProxyRpcClientFactory(connections,
				PayloadCodecs.with(codecs.orderedStream().toList(), () -> modules.orderedStream().toList()), settings,
				interceptors.orderedStream().toList(), CallMonitor.of(monitors.orderedStream().toList()),
				tracers.stream().filter(CallTracer::isActive).findFirst().orElse(null), tokens,
				regions.getIfAvailable());
		application.addApplicationListener(new Readiness(factory));
		// The first client may be requested when the event has been published
		if (application.isRunning()) {
			factory.ready();
		}
		return factory;
	}

	@Bean
	@Lazy
	@ImportRuntimeHints(ForwardingRuntimeHints.class)
	ForwardingClient rpcForwardingClient(NodeConnections connections, ClientSettings settings,
			ObjectProvider<CallMonitor> monitors, ObjectProvider<CallTracer> tracers, ObjectProvider<Regions> regions) {
		return new ForwardingClient(connections, settings, CallMonitor.of(monitors.orderedStream().toList()),
				tracers.stream().filter(CallTracer::isActive).findFirst().orElse(null), regions.getIfAvailable());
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
	InjectedClient rpcInjectedClient(InjectionPoint point, ConfigurableBeanFactory beans) {
		return new InjectedClient(point, beans);
	}

	private static @Nullable DirectorNodes directors(RpcClientProperties properties, NodeProperties node) {
		List<HostAndPort> addresses = directorAddresses(properties, node);
		return addresses.isEmpty() ? null : new DirectorNodes(addresses);
	}

	private static List<HostAndPort> directorAddresses(RpcClientProperties properties, NodeProperties node) {
		// An attached worker knows nobody else
		List<HostAndPort> addresses = properties.directors().isEmpty() ? AttachedSettingsReader.directors(node)
				: ContractSettingsReader.addresses(properties.directors(), DIRECTORS);
		if (!addresses.isEmpty() && properties.discovery() != RpcClientProperties.Discovery.GOSSIP) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.client.discovery", properties.discovery(),
					"It has no effect if '%s' is set: remove one of the two.".formatted(DIRECTORS));
		}
		return addresses;
	}

	private static NodeDiscovery withoutDiscovery() {
		throw new FailureAnalyzedException(
				"'rpcnet.client.discovery' is 'spring-cloud', but Spring Cloud is not on the class path.",
				"Add org.springframework.cloud:spring-cloud-commons, in a version that fits Spring Boot, and the discovery "
						+ "client of your registry.");
	}

	private static NodeDiscovery.ServedContract served(Contract contract, ClientSettings settings) {
		ContractSettings own = settings.contract(contract.name());
		if (own.serviceId() == null) {
			throw new FailureAnalyzedException(
					"No service is configured for '%s', but 'rpcnet.client.discovery' is 'spring-cloud'."
						.formatted(contract.name()),
					"Set '%s.service-id', or 'addresses' there."
						.formatted(ConfigurableNames.key(ContractSettingsReader.CONTRACTS, contract.name())));
		}
		return new NodeDiscovery.ServedContract(contract.name(), contract.version(), own.serviceId(), own.port());
	}

	private static List<String> mimeTypes(ObjectProvider<PayloadCodec> codecs) {
		return PayloadCodecs.with(codecs.orderedStream().toList()).stream().map(PayloadCodec::mimeType).toList();
	}

	private static int maxPayload(RpcClientProperties properties) {
		DataSize size = properties.maxPayloadSize();
		if (size.compareTo(SMALLEST_PAYLOAD) < 0 || size.toBytes() > Integer.MAX_VALUE) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.client.max-payload-size", size,
					"It must be from %s to 2147483647B.".formatted(SMALLEST_PAYLOAD));
		}
		return (int) size.toBytes();
	}

	/**
	 * Prepares the clients when the application is ready. Registered with the first
	 * client, so that an application without clients has no such listener.
	 *
	 * @param factory creates the clients
	 */
	private record Readiness(ProxyRpcClientFactory factory) implements ApplicationListener<ApplicationReadyEvent> {

		@Override
		public void onApplicationEvent(ApplicationReadyEvent ready) {
			this.factory.ready();
		}

	}

}
