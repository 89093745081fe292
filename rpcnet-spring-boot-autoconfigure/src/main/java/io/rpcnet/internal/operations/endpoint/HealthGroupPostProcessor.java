package io.rpcnet.internal.operations.endpoint;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.health.actuate.endpoint.AdditionalHealthEndpointPath;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;

/**
 * Adds a health component to a probe's group, unless the application configures the
 * members of that group. A default for {@code management.endpoint.health.group.*.include}
 * would not do: Boot checks these names, and would fail to start if the component is
 * switched off.
 * <p>
 * Boot's own post-processor creates the groups. It has the same order, and runs first
 * because it is registered earlier.
 *
 * @param group the name of the group, {@code liveness} or {@code readiness}
 * @param component the name of the component
 * @param properties the application's configuration of groups
 */
public record HealthGroupPostProcessor(String group, String component,
		ObjectProvider<HealthEndpointProperties> properties) {

	public HealthEndpointGroups apply(HealthEndpointGroups groups) {
		HealthEndpointGroup found = groups.get(this.group);
		if (found == null || isExplicit(this.properties.getIfAvailable())) {
			return groups;
		}
		return new Groups(groups, this.group, new Group(found, this.component));
	}

	private boolean isExplicit(@Nullable HealthEndpointProperties properties) {
		HealthEndpointProperties.Group set = (properties != null) ? properties.getGroup().get(this.group) : null;
		return set != null && (set.getInclude() != null || set.getExclude() != null);
	}

	private record Groups(HealthEndpointGroups groups, String name,
			HealthEndpointGroup group) implements HealthEndpointGroups, AdditionalPathsMapper {

		@Override
		public HealthEndpointGroup getPrimary() {
			return this.groups.getPrimary();
		}

		@Override
		public Set<String> getNames() {
			return this.groups.getNames();
		}

		@Override
		public @Nullable HealthEndpointGroup get(String name) {
			return name.equals(this.name) ? this.group : this.groups.get(name);
		}

		@Override
		public @Nullable List<String> getAdditionalPaths(EndpointId endpointId, WebServerNamespace namespace) {
			return (this.groups instanceof AdditionalPathsMapper mapper)
					? mapper.getAdditionalPaths(endpointId, namespace) : null;
		}

	}

	private record Group(HealthEndpointGroup group, String component) implements HealthEndpointGroup {

		@Override
		public boolean isMember(String name) {
			return name.equals(this.component) || this.group.isMember(name);
		}

		@Override
		public boolean showComponents(SecurityContext securityContext) {
			return this.group.showComponents(securityContext);
		}

		@Override
		public boolean showDetails(SecurityContext securityContext) {
			return this.group.showDetails(securityContext);
		}

		@Override
		public StatusAggregator getStatusAggregator() {
			return this.group.getStatusAggregator();
		}

		@Override
		public HttpCodeStatusMapper getHttpCodeStatusMapper() {
			return this.group.getHttpCodeStatusMapper();
		}

		@Override
		public @Nullable AdditionalHealthEndpointPath getAdditionalPath() {
			return this.group.getAdditionalPath();
		}

	}

}
