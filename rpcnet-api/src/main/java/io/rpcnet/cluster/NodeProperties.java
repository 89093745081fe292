package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties that describe this node to other nodes, bound to {@code
 * rpcnet.node}.
 *
 * @param label Name of this node in logs, the CLI and the web UI, with at most 128
 * printable characters. Defaults to the application name and a random suffix.
 * @param role Role of this node: 'worker' and 'peer' export and call contracts,
 * 'director' forwards external calls to workers, and 'client' only makes calls.
 * @param zone Availability zone of this node, for
 * 'rpcnet.client.load-balancing.prefer-zone'. It is also the default value of the 'zone'
 * tag.
 * @param region Region of this node. Typed clients do not use it to select nodes.
 * @param weight Load balancing weight of this node relative to other nodes, from 1 to
 * 10000.
 * @param tags Tags by which callers can select this node. Names and values must not
 * contain spaces, commas or equals signs.
 * @param attachTo Addresses ('host:port') of the directors, or of their load balancer,
 * that this worker attaches to instead of listening on the RPC port and joining the
 * cluster. Cannot be combined with 'rpcnet.cluster.seeds'.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.node")
public record NodeProperties(@Nullable String label, @DefaultValue("peer") NodeRole role, @Nullable String zone,
		@Nullable String region, @DefaultValue("100") int weight, @DefaultValue Map<String, String> tags,
		@DefaultValue List<String> attachTo) {

	/**
	 * Create an instance, copying the tags and addresses.
	 */
	public NodeProperties {
		tags = Map.copyOf(tags);
		attachTo = List.copyOf(attachTo);
	}

}
