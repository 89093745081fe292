package io.rpcnet.observability;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.operations.GossipReports;
import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.RemoteNodeClient;
import io.rpcnet.internal.operations.SnapshotKeeper;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.operations.view.ClusterReport;
import io.rpcnet.internal.operations.view.FailedWorkers;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.operations.view.TrafficReport;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.security.CertificateCallers;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.internal.wiring.CreatedBeans;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.security.SecurityProperties;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;

/**
 * Assembles the {@link NodeManagement}. Its parts are created on first use, because the
 * beans that they need depend on the listener or are lazy.
 *
 * @param application contains the components of the node, most of which are optional
 * @param membership the membership, or null outside of a cluster
 */
record NodeManagementFactory(ConfigurableApplicationContext application, @Nullable ClusterMembership membership) {

	NodeManagement create(ObjectProvider<ClientRuntime> clients, ObjectProvider<AuditTrail> audit) {
		FailedWorkers failed = watchWorkers();
		Lazy<NodeReport> report = new Lazy<>(() -> report(failed, clients, audit));
		Lazy<RemoteNodeClient> others = new Lazy<>(() -> others(clients));
		GossipReports gossip = new GossipReports(report, NodeManagement.JSON, this::certificateCallers, audit);
		return new NodeManagement(report, () -> control(report.get()), others, clients, gossip, ownMembership());
	}

	private FailedWorkers watchWorkers() {
		FailedWorkers failed = new FailedWorkers(InstantSource.system(),
				() -> (this.membership instanceof ScaleCubeMembership gossip) ? gossip.suspected() : List.of());
		if (this.membership != null) {
			this.membership.addListener(failed::changed);
		}
		return failed;
	}

	private @Nullable ScaleCubeMembership ownMembership() {
		return (this.membership instanceof ScaleCubeMembership gossip
				&& OwnBeans.contain(ScaleCubeMembership.class, beans())) ? gossip : null;
	}

	private NodeReport report(FailedWorkers failed, ObjectProvider<ClientRuntime> clients,
			ObjectProvider<AuditTrail> audit) {
		ClusterReport cluster = new ClusterReport(this.membership,
				beans().getBeanProvider(Reachability.class).getIfAvailable(Reachability::new), failed,
				beans().getBean(ClusterProperties.class).namespace());
		CertificateReport certificates = CertificateReport.of(beans().getBeanProvider(TlsContexts.class),
				beans().getBeanProvider(RpcCertificates.class));
		Instant started = Instant.ofEpochMilli(this.application.getStartupDate());
		return new NodeReport(this.application.getEnvironment(), started, beans().getBean(NodeProperties.class),
				find(NodeDescription.class), find(RpcServer.class), find(RouteTable.class), find(RpcDrain.class),
				find(ApplicationReadiness.class), cluster, traffic(), certificates, () -> policies(clients), audit);
	}

	// Reading a view must not create the connections: the first client does
	private TrafficReport traffic() {
		ConfigurableListableBeanFactory beans = beans();
		return new TrafficReport(new CreatedBeans<>(ClientConnections.class, beans),
				new CreatedBeans<>(ClientRuntime.class, beans), beans.getBeanProvider(ServerRuntime.class),
				beans.getBeanProvider(RequestLimits.class), beans.getBeanProvider(CountedCalls.class),
				beans.getBeanProvider(RecentCalls.class));
	}

	// The policies are a separate bean only if the application has excluded clients
	private Optional<CallPolicies> policies(ObjectProvider<ClientRuntime> clients) {
		ClientRuntime runtime = clients.getIfAvailable();
		return Optional.ofNullable((runtime != null) ? runtime.policies() : find(CallPolicies.class));
	}

	private NodeControl control(NodeReport report) {
		return new NodeControl(report.drain(), find(RpcCertificates.class), find(SnapshotKeeper.class),
				report.description(), report.audit().getIfAvailable());
	}

	private RemoteNodeClient others(ObjectProvider<ClientRuntime> clients) {
		boolean gossip = new NodeDirectory(this.membership, null).isGossip();
		Supplier<RpcConnectionFactory> sockets = () -> clients.getObject().sockets().get();
		return new RemoteNodeClient((target) -> sockets.get().connect(target.address(), gossip ? target.id() : null),
				(id) -> Mono.defer(() -> beans().getBean(AttachedWorkers.class).borrow(id)));
	}

	private @Nullable CertificateCallers certificateCallers() {
		if (!ClassUtils.isPresent("org.springframework.security.core.Authentication",
				this.application.getClassLoader())) {
			return null;
		}
		// Only servers have a gate, which has the identities of the last valid refresh
		TokenGate gate = beans().getBeanProvider(TokenGate.class).getIfUnique();
		if (gate != null) {
			return gate.certificates();
		}
		SecurityProperties current = WrittenProperties.bind(SecurityKeys.PREFIX, SecurityProperties.class,
				this.application.getEnvironment());
		return CertificateCallers.of(current, find(LocalIssuer.class));
	}

	private <T> @Nullable T find(Class<T> type) {
		return beans().getBeanProvider(type).getIfAvailable();
	}

	private ConfigurableListableBeanFactory beans() {
		return this.application.getBeanFactory();
	}

}
