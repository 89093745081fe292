package io.rpcnet.internal.server;

import java.util.HashMap;
import java.util.Map;

import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.contract.ValidatedMethod;

/**
 * Validates the items of the streams that callers send to {@code @Validated} services.
 * Spring's method validation does so only if the parameter is annotated in the service
 * class, whereas the annotations belong in the contract.
 */
public final class StreamValidation {

	private final Map<ServiceMethod, ItemValidator> validators = new HashMap<>();

	public StreamValidation(RouteTable routes, BeanFactory beans) {
		if (ValidatedMethod.VALIDATION_PRESENT) {
			routes.methods().forEach((method) -> {
				ItemValidator validator = ItemValidator.of(method, beans);
				if (validator != null) {
					this.validators.put(method, validator);
				}
			});
		}
	}

	/**
	 * Return the stream for a handler, which fails at the first invalid item.
	 */
	Flux<Object> apply(ServiceMethod method, Flux<Object> items) {
		ItemValidator validator = this.validators.get(method);
		return (validator != null) ? items.doOnNext(validator::validate) : items;
	}

}
