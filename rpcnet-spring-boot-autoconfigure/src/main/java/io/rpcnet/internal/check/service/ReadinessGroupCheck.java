package io.rpcnet.internal.check.service;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.HealthContributors;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.readiness.ClusterReadiness;

/**
 * Warns about each member of the readiness health group that can fail the probe while the
 * node still gets calls. Users of the strict mode would expect it to stop the calls.
 *
 * @param groups the health groups
 * @param blocking the blocking health contributors
 * @param reactive the reactive health contributors
 * @param cluster determines the status of {@code rpcnetCluster}
 */
public record ReadinessGroupCheck(ObjectProvider<HealthEndpointGroups> groups,
		ObjectProvider<HealthContributorRegistry> blocking, ObjectProvider<ReactiveHealthContributorRegistry> reactive,
		ObjectProvider<ClusterReadiness> cluster) implements StartupCheck {

	public static final String MODE = "rpcnet.lifecycle.readiness-mode";

	@Override
	public List<Finding> check(ApplicationView application) {
		HealthEndpointGroups all = this.groups.getIfUnique();
		HealthEndpointGroup readiness = (all != null) ? all.get("readiness") : null;
		if (readiness == null) {
			return List.of();
		}
		return Stream
			.concat(this.blocking.stream(),
					this.reactive.stream().map(ReactiveHealthContributorRegistry::asHealthContributors))
			.flatMap((registry) -> members(readiness, "", registry))
			.distinct()
			.filter((member) -> !isHarmless(member))
			.map(ReadinessGroupCheck::describe)
			.toList();
	}

	// A group can contain a part of a composite, such as 'db/primary'
	private static Stream<String> members(HealthEndpointGroup group, String prefix, HealthContributors contributors) {
		return contributors.stream().flatMap((entry) -> {
			String name = prefix + entry.name();
			if (group.isMember(name)) {
				return Stream.of(name);
			}
			return (entry.contributor() instanceof HealthContributors parts) ? members(group, name + "/", parts)
					: Stream.empty();
		});
	}

	private boolean isHarmless(String member) {
		return switch (member) {
			case "readinessState", "ping" -> true;
			// Otherwise, it fails only while the node starts, drains or stops
			case "rpcnetCluster" -> this.cluster.stream().noneMatch(ClusterReadiness::dependsOnOtherNodes);
			default -> false;
		};
	}

	private static Finding describe(String member) {
		return Finding.warning(StartupWarning.INEFFECTIVE_PROPERTY, MODE + "/" + member,
				("'%s' is 'strict', but this node still gets calls while '%s' fails its readiness probe. "
						+ "Callers follow Spring's availability state, not the readiness health group. To stop "
						+ "calls, publish an AvailabilityChangeEvent with ReadinessState.REFUSING_TRAFFIC")
					.formatted(MODE, member));
	}

}
