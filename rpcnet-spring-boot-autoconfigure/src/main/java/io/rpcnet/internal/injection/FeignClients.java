package io.rpcnet.internal.injection;

import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Reads the annotations of Feign clients. OpenFeign is not a dependency.
 *
 * @param beans the beans of the application
 */
public record FeignClients(ConfigurableListableBeanFactory beans) {

	public static MergedAnnotation<?> annotation(Class<?> type) {
		return MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.get("org.springframework.cloud.openfeign.FeignClient");
	}

	/**
	 * Return the service that the Feign client of a contract calls, or null if it has
	 * none.
	 */
	public @Nullable String serviceId(Class<?> contract) {
		return Stream
			.concat(Stream.of(contract),
					Stream.of(this.beans.getBeanNamesForType(contract, true, false))
						.map((name) -> this.beans.getType(name, false))
						.filter(Objects::nonNull))
			.map(FeignClients::annotation)
			.filter(MergedAnnotation::isPresent)
			.findFirst()
			.map(this::service)
			.orElse(null);
	}

	/** Return the name under which a load balancer finds the instances. */
	public String service(MergedAnnotation<?> feign) {
		return text(feign, "name").replaceFirst("^https?://", "");
	}

	/** Return an attribute with its placeholders resolved. */
	public String text(MergedAnnotation<?> feign, String attribute) {
		return InjectionPointScanner.environment(this.beans).resolvePlaceholders(feign.getString(attribute));
	}

}
