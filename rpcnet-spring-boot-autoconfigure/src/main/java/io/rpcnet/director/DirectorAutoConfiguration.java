package io.rpcnet.director;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.Forwarder;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.OverflowSettings;

/**
 * Auto-configuration of a director.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = RpcClientAutoConfiguration.class)
@ConditionalOnForwarding
@EnableConfigurationProperties({ DirectorProperties.class, NodeProperties.class })
public final class DirectorAutoConfiguration {

	private static final String FORWARD = "rpcnet.director.forward";

	private static final String ATTACH = "rpcnet.director.attach";

	private static final String OVERFLOW = "rpcnet.director.overflow";

	private static final String REGIONS = "rpcnet.director.regions";

	private static final Logger logger = LoggerFactory.getLogger(DirectorAutoConfiguration.class);

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._*-]{1,128}");

	@Bean
	@ConditionalOnMissingBean
	RouteForwarder rpcRouteForwarder(DirectorProperties properties, NodeProperties node,
			ObjectProvider<ForwardingClient> client, ObjectProvider<ClusterMembership> membership) {
		if (node.role() != NodeRole.DIRECTOR) {
			throw new FailureAnalyzedException(
					"'%s' is set, but 'rpcnet.node.role' is '%s'.".formatted(FORWARD,
							node.role().name().toLowerCase(Locale.ROOT)),
					"Set 'rpcnet.node.role' to 'director', or remove '%s'.".formatted(FORWARD));
		}
		if (properties.forward().isEmpty()) {
			throw new FailureAnalyzedException("'%s' is set, but '%s' is not.".formatted(OVERFLOW, FORWARD),
					"Set '%s' to the contracts whose calls this director forwards.".formatted(FORWARD));
		}
		properties.forward().forEach((name) -> check(FORWARD, name));
		ClusterMembership members = membership.getIfAvailable();
		if (members == null) {
			throw new FailureAnalyzedException(
					"'%s' is set, but this application is not a member of a cluster.".formatted(FORWARD),
					"Set 'rpcnet.cluster.seeds', and remove 'rpcnet.cluster.enabled=false'.");
		}
		return new Forwarder(properties.forward(), client.getObject(), members);
	}

	@Bean
	AttachedWorkers rpcAttachedWorkers(DirectorProperties properties, ObjectProvider<AttachedMembers> members,
			ObjectProvider<ClusterMembership> membership, ObjectProvider<RpcConnectionFactory> connections) {
		properties.attach().values().forEach((names) -> names.forEach((name) -> check(ATTACH, name)));
		return new AttachedWorkers(properties.attach(), members::getIfAvailable, membership::getObject,
				connections::getObject);
	}

	/**
	 * Read which calls may leave the region. Not lazy, so that a wrong value fails at
	 * startup.
	 */
	@Bean
	@Lazy(false)
	OverflowSettings rpcOverflowSettings(DirectorProperties properties) {
		String[] forward = properties.forward().toArray(String[]::new);
		String[] overflow = properties.overflow().toArray(String[]::new);
		for (String name : overflow) {
			check(OVERFLOW, name);
			if (!name.contains("*") && !PatternMatchUtils.simpleMatch(forward, name)) {
				throw new InvalidConfigurationPropertyValueException(OVERFLOW, name,
						"Only contracts that '%s' names can leave the region.".formatted(FORWARD));
			}
		}
		if (overflow.length > 0 && properties.regions().isEmpty()) {
			throw new FailureAnalyzedException(
					"'%s' is set, but '%s' names no other region.".formatted(OVERFLOW, REGIONS),
					"Set '%s[0].name' and '%1$s[0].directors'.".formatted(REGIONS));
		}
		if (overflow.length == 0 && !properties.regions().isEmpty()) {
			logger.warn("'{}' has no effect: set '{}' to the contracts whose calls may leave this region.", REGIONS,
					OVERFLOW);
			return new OverflowSettings((name) -> false, List.of());
		}
		return new OverflowSettings((name) -> !Contract.isBuiltIn(name) && PatternMatchUtils.simpleMatch(overflow, name)
				&& PatternMatchUtils.simpleMatch(forward, name), regions(properties.regions()));
	}

	private static List<OverflowSettings.Region> regions(List<DirectorProperties.Region> regions) {
		List<OverflowSettings.Region> read = new ArrayList<>();
		for (DirectorProperties.Region region : regions) {
			String key = "%s[%d]".formatted(REGIONS, read.size());
			String name = region.name();
			if (name == null || !NAME.matcher(name).matches() || name.contains("*")
					|| read.stream().anyMatch((other) -> other.name().equals(name))) {
				throw new InvalidConfigurationPropertyValueException(key + ".name", name,
						"Each region needs a name of its own, of letters, digits, '.', '_' and '-'.");
			}
			if (region.directors().isEmpty()) {
				throw new InvalidConfigurationPropertyValueException(key + ".directors", null,
						"Expected the addresses of the region's directors, or of a balancer before them, as host:port.");
			}
			read.add(new OverflowSettings.Region(name, region.directors(), key, region.ssl().bundle()));
		}
		return read;
	}

	private static void check(String key, String name) {
		if (!NAME.matcher(name).matches()) {
			throw new InvalidConfigurationPropertyValueException(key, name,
					"Expected names of contracts, in which '*' stands for any characters.");
		}
		if (Contract.isBuiltIn(name)) {
			throw new InvalidConfigurationPropertyValueException(key, name,
					"Built-in services are never forwarded: each node has its own.");
		}
	}

}
