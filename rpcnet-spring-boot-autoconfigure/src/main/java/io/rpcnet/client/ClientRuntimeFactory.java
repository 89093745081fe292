package io.rpcnet.client;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.client.settings.TokenSettingsReader;
import io.rpcnet.internal.cluster.metadata.AttachedNode;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.lifecycle.DeferredBeans;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.internal.wiring.CreatedBeans;
import io.rpcnet.transport.ServerProperties;

/**
 * Validates the properties of clients, and creates the {@link ClientRuntime}.
 *
 * @param properties the properties under {@code rpcnet.client}
 * @param application provides the tokens, and shows which parts are not inherited
 * @param imports the contracts that have a client bean
 * @param codecs the application's own formats
 * @param server the properties whose TLS is the default of clients
 * @param loops the event loops, which only connections need
 * @param tlsContexts provides TLS
 * @param withholding the tokens that a director keeps from attached workers
 * @param serverParts the parts of the server whose limits a refresh changes
 * @param security reports whether a refresh of the security properties has failed
 * @param audit records each refresh
 */
record ClientRuntimeFactory(RpcClientProperties properties, ConfigurableApplicationContext application,
		ObjectProvider<ImportedContract> imports, ObjectProvider<PayloadCodec> codecs,
		ObjectProvider<ServerProperties> server, ObjectProvider<EventLoops> loops,
		ObjectProvider<TlsContexts> tlsContexts, ObjectProvider<TokenWithholding> withholding,
		CallPolicies.Server serverParts, ObjectProvider<SecurityRefresh> security, ObjectProvider<AuditTrail> audit) {

	ClientRuntime create(NodeProperties node, CallLocals locals) {
		ClientPropertiesReader reader = new ClientPropertiesReader(this.properties);
		boolean external = !reader.directors(node).isEmpty();
		Environment environment = this.application.getEnvironment();
		ClientSettings settings = settings(this.properties);
		if (!settings.uncalled().names().isEmpty()) {
			LoggerFactory.getLogger(RpcClientAutoConfiguration.class)
				.info("The entries {} of '{}' have no effect, because this application imports no such contract",
						Printable.text(settings.uncalled().names().keySet().toString()),
						ContractSettingsReader.CONTRACTS);
		}
		PeerIdentityPolicy servers = new PeerIdentityPolicyReader().client(settings, external)
			.director(environment)
			.imported(this.imports)
			.warnIfEmpty(environment, settings.uncalled().names().keySet())
			.read(this::isEncrypted, () -> this.loops.getObject().areInMemory());
		// The first client may be created after the startup
		StartupWarnings warnings = StartupWarnings.current();
		Lazy<CallPolicies> policies = new Lazy<>(() -> policies(settings));
		Lazy<ClientTokens> tokens = new Lazy<>(() -> warnings.get(() -> tokens(settings, locals)));
		Lazy<RpcConnectionFactory> sockets = new Lazy<>(() -> warnings.get(() -> sockets(reader, settings)));
		boolean configured = BoundProperties.areSet(ContractSettingsReader.CLIENT, environment);
		return new ClientRuntime(settings, policies, servers, reader.balancing(node), tokens, sockets, configured);
	}

	private CallPolicies policies(ClientSettings settings) {
		return new CallPolicies(this.application.getEnvironment(),
				Instant.ofEpochMilli(this.application.getStartupDate()),
				new CallPolicies.Clients(new Refreshable<>(settings), this::settings, this::methods), this.serverParts,
				this.security, this.audit);
	}

	private ClientSettings settings(RpcClientProperties current) {
		Environment environment = this.application.getEnvironment();
		return new ContractSettingsReader(current,
				RelaxedNameSource.bind(environment, ContractSettingsReader.CONTRACTS,
						RpcClientProperties.Contract.class),
				new Lazy<>(this::mimeTypes))
			.read(RelaxedNameSource.keys(environment, ContractSettingsReader.CONTRACTS), this::imported);
	}

	private List<String> mimeTypes() {
		List<PayloadCodec> own = this.codecs.orderedStream().toList();
		return PayloadCodecs.with(own).stream().map(PayloadCodec::mimeType).toList();
	}

	private List<Contract> imported() {
		return this.imports.stream().map(ImportedContract::read).toList();
	}

	private Stream<ContractMethod> methods() {
		Stream<ContractMethod> imported = imported().stream().flatMap((contract) -> contract.methods().stream());
		RpcClientFactory clients = new CreatedBeans<>(RpcClientFactory.class, beans()).first();
		return (clients instanceof ProxyRpcClientFactory created) ? Stream.concat(imported, created.methods())
				: imported;
	}

	private ClientTokens tokens(ClientSettings settings, CallLocals locals) {
		return new TokenSettingsReader(beans(), DeferredBeans.of(this.application), locals).read(
				this.properties.token(), settings, this::isEncrypted,
				this.withholding.getIfAvailable(() -> TokenWithholding.NONE));
	}

	private RpcConnectionFactory sockets(ClientPropertiesReader reader, ClientSettings settings) {
		EventLoops loops = this.loops.getObject();
		return reader.connectionFactory(settings, () -> loops,
				(isEncrypted() && !loops.areInMemory())
						? reader.tls("The RPC client", this.tlsContexts.getObject(), discovers()) : null,
				introductions());
	}

	// Whatever its typed clients call, a member queries other members for operators
	private boolean discovers() {
		return this.properties.discovery() == RpcClientProperties.Discovery.SPRING_CLOUD
				|| OwnBeans.contain(ClusterMembership.class, beans())
				|| OwnBeans.isInherited(ClusterMembership.class, beans());
	}

	/** Determine how this node introduces itself on each new connection. */
	private Supplier<CallerIntroduction> introductions() {
		AttachedNode attached = beans().getBeanProvider(AttachedNode.class).getIfAvailable();
		if (attached != null) {
			return () -> new CallerIntroduction(false, attached.node().id());
		}
		CreatedBeans<ClusterMembership> membership = new CreatedBeans<>(ClusterMembership.class, beans());
		// Only nodes of the same cluster can query this one, and only through a listener
		if (this.properties.discovery() == RpcClientProperties.Discovery.GOSSIP && this.properties.directors().isEmpty()
				&& OwnBeans.contain(ClusterMembership.class, beans()) && OwnBeans.contain(RouteTable.class, beans())) {
			return () -> CallerIntroduction.COUNTING_MEMBER;
		}
		return () -> {
			ClusterMembership member = membership.first();
			return (member != null) ? new CallerIntroduction(false, member.self().id()) : CallerIntroduction.EXTERNAL;
		};
	}

	private boolean isEncrypted() {
		return new ClientPropertiesReader(this.properties).isEncrypted(this.server.getObject());
	}

	private ConfigurableListableBeanFactory beans() {
		return this.application.getBeanFactory();
	}

}
