package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties that describe this node to other nodes, bound to {@code
 * rpcnet.node}.
 *
 * @param label Display name of this node in logs, the CLI and the web UI. Must be 1 to
 * 128 printable characters. Defaults to the application name followed by a short random
 * ID.
 * @param role Role of this node in the cluster: 'worker' hosts services, 'director'
 * forwards external calls to workers, 'peer' hosts services and calls other nodes, and
 * 'client' only calls other nodes.
 * @param zone Availability zone, or other failure domain, that this node runs in. Typed
 * clients prefer nodes in their own zone if 'rpcnet.client.load-balancing.prefer-zone' is
 * true. It is also the value of the 'zone' tag, unless that tag is set.
 * @param region Region that this node runs in. Typed clients do not use it to select
 * nodes.
 * @param weight Load balancing weight, which determines this node's share of calls
 * relative to other nodes. Must be between 1 and 10000.
 * @param tags Tags that callers can use to select this node, as a map from tag name to
 * value. Names and values must not contain spaces, commas or equals signs.
 * @param attachTo Addresses of the directors that this worker attaches to, or of a load
 * balancer in front of them, as a list of 'host:port'. An attached worker receives calls
 * over the connections that it opens to the directors, so it can run behind NAT. It does
 * not listen on the RPC port or join the cluster. Cannot be combined with
 * 'rpcnet.cluster.seeds'.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.node")
public record NodeProperties(@Nullable String label, @DefaultValue("peer") NodeRole role, @Nullable String zone,
		@Nullable String region, @DefaultValue("100") int weight, @DefaultValue Map<String, String> tags,
		@DefaultValue List<String> attachTo) {

	/**
	 * Create an instance, copying the tags and addresses.
	 */
	@ConstructorBinding
	public NodeProperties {
		tags = Map.copyOf(tags);
		attachTo = List.copyOf(attachTo);
	}

	/**
	 * Create an instance for a node that is not attached to a director.
	 * @param label the display name, or null for the default
	 * @param role the role in the cluster
	 * @param zone the availability zone, or null
	 * @param region the region, or null
	 * @param weight the load balancing weight
	 * @param tags the tag values by name
	 */
	public NodeProperties(@Nullable String label, NodeRole role, @Nullable String zone, @Nullable String region,
			int weight, Map<String, String> tags) {
		this(label, role, zone, region, weight, tags, List.of());
	}

}
