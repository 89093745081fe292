package io.rpcnet.internal.operations;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.operations.view.ClusterReport;
import io.rpcnet.internal.operations.view.FailedWorkers;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.operations.view.TrafficReport;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.service.RpcServices;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;

/**
 * Gives operators the state of this node, its actions and the other nodes, over RPC,
 * gossip and Actuator. Each part is created when it is first needed. Thread-safe.
 */
public final class NodeManagement implements SmartInitializingSingleton {

	/** Reads and writes views. */
	public static final Supplier<ObjectMapper> JSON = SingletonSupplier.of(PayloadCodecs::jsonMapper);

	private final ConfigurableApplicationContext application;

	private final @Nullable ClusterMembership membership;

	private final FailedWorkers failedWorkers;

	private final Lazy<NodeReport> report = new Lazy<>(this::createReport);

	private final Lazy<RemoteNodeClient> others = new Lazy<>(this::createClient);

	public NodeManagement(ConfigurableApplicationContext application, @Nullable ClusterMembership membership) {
		this.application = application;
		this.membership = membership;
		this.failedWorkers = new FailedWorkers(InstantSource.system(),
				() -> (membership instanceof ScaleCubeMembership gossip) ? gossip.suspected() : List.of());
		if (membership != null) {
			membership.addListener(this.failedWorkers::changed);
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.membership instanceof ScaleCubeMembership gossip
				&& OwnBeans.contain(ScaleCubeMembership.class, this.application)) {
			gossip.reportWith(new GossipReports(this.report, JSON));
		}
	}

	public NodeReport report() {
		return this.report.get();
	}

	public NodeControl control() {
		return new NodeControl(report().drain(), find(RpcCertificates.class), find(SnapshotKeeper.class),
				report().description(), find(AuditTrail.class));
	}

	public RemoteNodeClient others() {
		return this.others.get();
	}

	PeerIdentityPolicy peerIdentities() {
		return this.application.getBeanFactory().getBean(ClientRuntime.class).servers();
	}

	public AllNodes allNodes() {
		return new AllNodes(this.report, this.others, JSON);
	}

	private NodeReport createReport() {
		ConfigurableListableBeanFactory beans = this.application.getBeanFactory();
		ClusterReport cluster = new ClusterReport(this.membership,
				beans.getBeanProvider(Reachability.class).getIfAvailable(Reachability::new), this.failedWorkers,
				beans.getBean(ClusterProperties.class).namespace());
		return new NodeReport(this.application, beans.getBean(NodeProperties.class), find(NodeDescription.class),
				find(RpcServer.class), find(RpcServices.class), find(RpcDrain.class), find(ApplicationReadiness.class),
				cluster, new TrafficReport(beans), CertificateReport.of(beans));
	}

	private RemoteNodeClient createClient() {
		BeanFactory beans = this.application.getBeanFactory();
		boolean gossip = new NodeDirectory(this.membership, null).isGossip();
		Supplier<RpcConnectionFactory> sockets = () -> beans.getBean(ClientRuntime.class).sockets().get();
		return new RemoteNodeClient((target) -> sockets.get().connect(target.address(), gossip ? target.id() : null),
				(id) -> Mono.defer(() -> beans.getBean(AttachedWorkers.class).borrow(id)));
	}

	private <T> @Nullable T find(Class<T> type) {
		return this.application.getBeanFactory().getBeanProvider(type).getIfAvailable();
	}

}
