package io.rpcnet.internal.cloud;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeState;

/**
 * Finds members of the cluster by the names of their applications, if they are up. It
 * comes last, and finds none for a name that a registry lists, even if that registry has
 * no instance in service.
 *
 * @param nodes the members
 * @param registries all discovery clients of the application
 * @param eureka the clients of Eureka, or null if it is not on the classpath
 */
public record MemberDiscoveryClient(NodeRegistry nodes, ObjectProvider<DiscoveryClient> registries,
		@Nullable ObjectProvider<?> eureka) implements DiscoveryClient {

	private static final String EUREKA = "com.netflix.discovery.EurekaClient";

	/** The type of Eureka's client, or null if it is not on the classpath. */
	public static final @Nullable Class<?> EUREKA_CLIENT = ClassUtils.isPresent(EUREKA, null)
			? ClassUtils.resolveClassName(EUREKA, null) : null;

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public String description() {
		return "Members of the RpcNet cluster";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		List<ServiceInstance> members = members(serviceId);
		boolean listed = !members.isEmpty() && this.registries.stream()
			.filter(MemberDiscoveryClient::isRegistry)
			.flatMap((registry) -> registry.getServices().stream())
			.anyMatch(serviceId::equalsIgnoreCase);
		return listed ? List.of() : members;
	}

	/** Return whether a client has a source of instances other than this cluster. */
	public static boolean isRegistry(DiscoveryClient client) {
		return !(client instanceof CompositeDiscoveryClient) && !(client instanceof MemberDiscoveryClient);
	}

	// Eureka's discovery clients omit a name if all its instances are out of service
	private boolean isInEureka(String serviceId) {
		Class<?> type = EUREKA_CLIENT;
		return type != null && this.eureka != null && this.eureka.stream()
			.anyMatch((client) -> ReflectionUtils
				.invokeMethod(ClassUtils.getMethod(type, "getApplication", String.class), client, serviceId) != null);
	}

	/** Return the members with a name, without asking a remote registry. */
	List<ServiceInstance> members(String serviceId) {
		boolean listed = isInEureka(serviceId);
		return instances().filter((instance) -> !listed && instance.getServiceId().equalsIgnoreCase(serviceId))
			.<ServiceInstance>map((instance) -> instance)
			.toList();
	}

	@Override
	public List<String> getServices() {
		return instances().map(MemberInstance::getServiceId).distinct().sorted().toList();
	}

	private Stream<MemberInstance> instances() {
		return this.nodes.all()
			.stream()
			.filter((node) -> node.state() == NodeState.UP)
			.map(MemberInstance::of)
			.filter(Objects::nonNull);
	}

}
