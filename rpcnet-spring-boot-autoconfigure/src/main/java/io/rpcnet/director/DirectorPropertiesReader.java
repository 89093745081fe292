package io.rpcnet.director;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.StringUtils;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Reads the properties of a director, and rejects invalid values.
 *
 * @param properties the properties under {@code rpcnet.director}
 */
record DirectorPropertiesReader(DirectorProperties properties) {

	private static final String FORWARD = "rpcnet.director.forward";

	private static final String ATTACH = "rpcnet.director.attach";

	private static final String MIN_WORKERS = "rpcnet.cluster.readiness.min-workers";

	private static final String OVERFLOW = "rpcnet.director.overflow";

	private static final String REGIONS = "rpcnet.director.regions";

	private static final Logger logger = LoggerFactory.getLogger(DirectorAutoConfiguration.class);

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._*-]{1,128}");

	/** Return the name patterns of the contracts whose calls are forwarded. */
	List<String> forward(NodeProperties node) {
		if (node.role() != NodeRole.DIRECTOR) {
			throw new FailureAnalyzedException(
					"'%s' is set, but 'rpcnet.node.role' is '%s'.".formatted(FORWARD,
							node.role().name().toLowerCase(Locale.ROOT)),
					"Set 'rpcnet.node.role' to 'director', or remove '%s'.".formatted(FORWARD));
		}
		if (this.properties.forward().isEmpty()) {
			throw new FailureAnalyzedException("'%s' is set, but '%s' is not.".formatted(OVERFLOW, FORWARD),
					"Set '%s' to the contracts whose calls this director forwards.".formatted(FORWARD));
		}
		this.properties.forward().forEach((name) -> check(FORWARD, name));
		return this.properties.forward();
	}

	/** Return the membership, without which a director cannot find workers. */
	static ClusterMembership requireMembership(@Nullable ClusterMembership members) {
		if (members == null) {
			throw new FailureAnalyzedException(
					"'%s' is set, but this application is not a member of a cluster.".formatted(FORWARD),
					"Set 'rpcnet.cluster.seeds', and remove 'rpcnet.cluster.enabled=false'.");
		}
		return members;
	}

	/** Return the name patterns of the contracts that attached workers may serve. */
	Map<String, List<String>> attach(Environment environment) {
		this.properties.attach().values().forEach((names) -> names.forEach((name) -> check(ATTACH, name)));
		if (!this.properties.attach().isEmpty() && !StringUtils.hasText(environment.getProperty(MIN_WORKERS))) {
			StartupWarning.DIRECTOR_READINESS.report(logger,
					"This director is not ready until it has a worker, and workers cannot attach through a load balancer "
							+ "that waits for its readiness. Set '{}' to 0 if all workers attach in this way, or to 1 otherwise",
					MIN_WORKERS);
		}
		return this.properties.attach();
	}

	/** Return the contracts whose calls may fail over, and the regions that take them. */
	OverflowSettings overflow() {
		String[] forward = this.properties.forward().toArray(String[]::new);
		String[] overflow = this.properties.overflow().toArray(String[]::new);
		for (String name : overflow) {
			check(OVERFLOW, name);
			PropertyChecks.require(name.contains("*") || PatternMatchUtils.simpleMatch(forward, name), OVERFLOW, name,
					"Only contracts listed in '%s' can fail over to another region.".formatted(FORWARD));
		}
		if (overflow.length > 0 && this.properties.regions().isEmpty()) {
			throw new FailureAnalyzedException(
					"'%s' is set, but '%s' lists no other region.".formatted(OVERFLOW, REGIONS),
					"Set '%s[0].name' and '%1$s[0].directors'.".formatted(REGIONS));
		}
		if (overflow.length == 0 && !this.properties.regions().isEmpty()) {
			StartupWarning.INEFFECTIVE_PROPERTY.reportFor(REGIONS, logger,
					"'{}' has no effect: set '{}' to the contracts whose calls may fail over to another region.",
					REGIONS, OVERFLOW);
			return new OverflowSettings((name) -> false, List.of());
		}
		return new OverflowSettings((name) -> !Contract.isBuiltIn(name) && PatternMatchUtils.simpleMatch(overflow, name)
				&& PatternMatchUtils.simpleMatch(forward, name), regions(this.properties.regions()));
	}

	private static List<OverflowSettings.Region> regions(List<DirectorProperties.Region> regions) {
		List<OverflowSettings.Region> read = new ArrayList<>();
		for (DirectorProperties.Region region : regions) {
			String key = "%s[%d]".formatted(REGIONS, read.size());
			String name = region.name();
			if (name == null || !NAME.matcher(name).matches() || name.contains("*")
					|| read.stream().anyMatch((other) -> other.name().equals(name))) {
				throw new InvalidConfigurationPropertyValueException(key + ".name", name,
						"Each region needs a unique name that consists of letters, digits, '.', '_' and '-'.");
			}
			PropertyChecks.require(!region.directors().isEmpty(), key + ".directors", null,
					"Expected the addresses of the region's directors, or of a load balancer in front of them, as host:port.");
			read.add(new OverflowSettings.Region(name, region.directors(), key, region.ssl().bundle()));
		}
		return read;
	}

	private static void check(String key, String name) {
		PropertyChecks.require(NAME.matcher(name).matches(), key, name,
				"Expected contract names, in which '*' matches any characters.");
		PropertyChecks.require(!Contract.isBuiltIn(name), key, name,
				"Built-in services are never forwarded: each node serves them itself.");
	}

}
