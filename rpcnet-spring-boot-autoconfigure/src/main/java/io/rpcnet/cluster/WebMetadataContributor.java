package io.rpcnet.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.cluster.metadata.ActuatorEntries;
import io.rpcnet.internal.cluster.metadata.NodeMetadata;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.OneMachine;

/**
 * Publishes the address of this node's web server and of its Actuator endpoints.
 *
 * @param environment contains the port of the running web server
 * @param cluster the properties under {@code rpcnet.cluster}
 */
record WebMetadataContributor(Environment environment, ClusterProperties cluster) implements NodeMetadataContributor {

	@Override
	public void contribute(NodeMetadata metadata) {
		Integer port = this.environment.getProperty("local.server.port", Integer.class);
		if (port != null) {
			InetSocketAddress bound = new InetSocketAddress(
					Binder.get(this.environment).bind("server.address", InetAddress.class).orElse(null), port);
			boolean encrypted = BoundProperties.areSet("server.ssl", this.environment)
					&& this.environment.getProperty("server.ssl.enabled", Boolean.class, true);
			metadata.webAddress((encrypted ? "https://" : "http://") + AdvertisedAddress.of(bound, host(bound), null));
			new ActuatorEntries(this.environment, metadata).add();
		}
	}

	private @Nullable String host(InetSocketAddress bound) {
		return (this.cluster.advertisedAddress() != null || !bound.getAddress().isAnyLocalAddress())
				? this.cluster.advertisedAddress() : OneMachine.host("rpcnet.cluster", this.environment);
	}

}
