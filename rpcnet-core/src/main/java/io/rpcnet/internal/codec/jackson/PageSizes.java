package io.rpcnet.internal.codec.jackson;

import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;
import org.springframework.data.web.PageableHandlerMethodArgumentResolver;
import org.springframework.data.web.config.PageableHandlerMethodArgumentResolverCustomizer;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.settings.PropertyChecks;

/**
 * The sizes of the pages that handlers are asked for, by default those of controllers.
 *
 * @param standard the size if the caller sends none
 * @param max the limit, or null if there is none
 */
public record PageSizes(int standard, @Nullable Integer max) {

	public static final boolean SPRING_DATA_PRESENT = ClassUtils.isPresent("org.springframework.data.web.PagedModel",
			PageSizes.class.getClassLoader());

	/** As in Spring Data's web support. */
	static final PageSizes DEFAULT = new PageSizes(20, null);

	/** The limit of controllers, unless the application sets another. */
	private static final int HTTP_MAX = 2000;

	/** Return the sizes that the properties of Spring Data set. */
	public static PageSizes of(@Nullable Environment environment) {
		return (environment != null) ? new PageSizes(
				environment.getProperty("spring.data.web.pageable.default-page-size", Integer.class, DEFAULT.standard),
				environment.getProperty("spring.data.web.pageable.max-page-size", Integer.class)) : DEFAULT;
	}

	/** Return whether the classes that {@link #customizedBy} needs are present. */
	public static boolean areCustomizable() {
		return SPRING_DATA_PRESENT
				&& ClassUtils.isPresent("org.springframework.web.method.support.HandlerMethodArgumentResolver",
						PageSizes.class.getClassLoader());
	}

	public PageSizes customizedBy(ObjectProvider<PageableHandlerMethodArgumentResolverCustomizer> customizers) {
		return new Resolver().customize(this, customizers);
	}

	/** Apply the limit for RPC calls, or else that of controllers. */
	public PageSizes limitedTo(@Nullable Integer ownMax) {
		if (ownMax != null) {
			return withMax(PropertyChecks.positive(ownMax, "rpcnet.serialization.max-page-size"));
		}
		return (this.max != null) ? withMax(this.max) : this;
	}

	/** Return the sizes for calls over HTTP, which always have a limit. */
	public PageSizes overHttp() {
		return (this.max != null) ? this : withMax(HTTP_MAX);
	}

	private PageSizes withMax(int max) {
		return new PageSizes(Math.min(this.standard, max), max);
	}

	/** Reveals the limit that the application's customizers set for controllers. */
	private static final class Resolver extends PageableHandlerMethodArgumentResolver {

		private PageSizes customize(PageSizes sizes,
				ObjectProvider<PageableHandlerMethodArgumentResolverCustomizer> customizers) {
			int before = Objects.requireNonNullElse(sizes.max, HTTP_MAX);
			setMaxPageSize(before);
			customizers.orderedStream().forEach((customizer) -> customizer.customize(this));
			// Spring Boot's own customizer sets the property or its default
			return (getMaxPageSize() != before) ? new PageSizes(sizes.standard, getMaxPageSize()) : sizes;
		}

	}

}
