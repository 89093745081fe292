package io.rpcnet.internal.cloud;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The reactive variant of {@link MemberDiscoveryClient}, which never blocks.
 *
 * @param members finds the members
 * @param registries all reactive discovery clients of the application
 */
public record MemberReactiveDiscoveryClient(MemberDiscoveryClient members,
		ObjectProvider<ReactiveDiscoveryClient> registries) implements ReactiveDiscoveryClient {

	@Override
	public String description() {
		return this.members.description();
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return Mono.fromSupplier(() -> this.members.members(serviceId))
			.filter((found) -> !found.isEmpty())
			.filterWhen((found) -> registeredServices().all((name) -> !name.equalsIgnoreCase(serviceId)))
			.flatMapIterable((found) -> found);
	}

	private Flux<String> registeredServices() {
		return Flux.fromStream(this.registries.stream())
			.filter((client) -> !(client instanceof ReactiveCompositeDiscoveryClient)
					&& !(client instanceof MemberReactiveDiscoveryClient))
			.concatMap(ReactiveDiscoveryClient::getServices);
	}

	@Override
	public int getOrder() {
		return this.members.getOrder();
	}

	@Override
	public Flux<String> getServices() {
		return Flux.defer(() -> Flux.fromIterable(this.members.getServices()));
	}

}
