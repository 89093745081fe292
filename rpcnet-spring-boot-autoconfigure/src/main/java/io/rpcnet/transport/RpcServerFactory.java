package io.rpcnet.transport;

import java.util.function.Supplier;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.cluster.metadata.AttachedNode;
import io.rpcnet.internal.connection.AttachedRpcServer;
import io.rpcnet.internal.connection.Attachments;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.connection.IntendedMemberCheck;
import io.rpcnet.internal.connection.ListenerSettings;
import io.rpcnet.internal.connection.RSocketRpcServer;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.CreatedBeans;
import io.rpcnet.internal.wiring.ServerNotices;

/**
 * Creates the server of this node: a listener, or for an attached worker the connections
 * to its directors.
 *
 * @param properties the properties under {@code rpcnet.server}
 * @param loops the event loops
 * @param tlsContexts provides TLS
 * @param acceptor serves each connection
 * @param notices announces the state of the node to callers
 * @param application provides the other parts, some of which only members or directors
 * have
 */
record RpcServerFactory(ServerProperties properties, EventLoops loops, TlsContexts tlsContexts,
		ConnectionAcceptor acceptor, ServerNotices notices, ConfigurableApplicationContext application) {

	/**
	 * Create the server.
	 * @param missing creates the description of an attached worker if there is no such
	 * bean, because the application was processed ahead of time without the property
	 */
	RpcServer create(NodeProperties node, Supplier<AttachedNode> missing) {
		ConfigurableEnvironment environment = this.application.getEnvironment();
		ReadinessNotices readiness = this.notices.readiness();
		if (node.attachTo().isEmpty()) {
			ListenerSettings settings = ListenerSettingsReader.read(this.properties, environment, this.loops,
					this.tlsContexts, this.application.getBeanProvider(Attachments.class).getIfAvailable());
			CreatedBeans<ClusterMembership> membership = new CreatedBeans<>(ClusterMembership.class,
					this.application.getBeanFactory());
			return new RSocketRpcServer(this.loops, settings, new IntendedMemberCheck(this.acceptor, membership::first),
					this.notices.drain(), readiness,
					this.application.getBeanProvider(DirectorNotices.class).getIfAvailable());
		}
		AttachedNode self = this.application.getBeanProvider(AttachedNode.class).getIfAvailable(missing);
		return new AttachedRpcServer(
				ListenerSettingsReader.readAttached(this.properties, node, environment, this.loops, this.tlsContexts),
				this.acceptor, this.notices.drain(), readiness,
				new AttachedRpcServer.Description(self::start, self::encoded));
	}

}
