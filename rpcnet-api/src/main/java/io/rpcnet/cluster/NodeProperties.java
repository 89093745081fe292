package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of what this node publishes about itself, read from {@code rpcnet.node}.
 *
 * @param label Name of this node in logs and on screens. By default the application's
 * name and a short random id.
 * @param role What this node does in the cluster.
 * @param zone Failure domain that this node runs in, such as an availability zone.
 * @param region Region that this node runs in.
 * @param weight Share of calls that this node receives, relative to other nodes.
 * @param tags Name and value of each tag by which callers can select this node.
 * @param attachTo Addresses of directors, or of a balancer before them, as host:port.
 * This node has no listener then and is no member of their cluster, but is called over
 * the connections that it opens to them.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.node")
public record NodeProperties(@Nullable String label, @DefaultValue("peer") NodeRole role, @Nullable String zone,
		@Nullable String region, @DefaultValue("100") int weight, @DefaultValue Map<String, String> tags,
		@DefaultValue List<String> attachTo) {

	/**
	 * Create the settings, copying the tags and addresses.
	 */
	@ConstructorBinding
	public NodeProperties {
		tags = Map.copyOf(tags);
		attachTo = List.copyOf(attachTo);
	}

	/**
	 * Create the settings of a node that is attached to no director.
	 * @param label as above
	 * @param role as above
	 * @param zone as above
	 * @param region as above
	 * @param weight as above
	 * @param tags as above
	 */
	public NodeProperties(@Nullable String label, NodeRole role, @Nullable String zone, @Nullable String region,
			int weight, Map<String, String> tags) {
		this(label, role, zone, region, weight, tags, List.of());
	}

}
