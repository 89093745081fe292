package io.rpcnet.internal.codec.jackson;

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
 * @param max the limit
 */
public record PageSizes(int standard, int max) {

	public static final boolean SPRING_DATA_PRESENT = ClassUtils.isPresent("org.springframework.data.web.PagedModel",
			PageSizes.class.getClassLoader());

	/** As in Spring Data's web support. */
	static final PageSizes DEFAULT = new PageSizes(20, 2000);

	/** Return the sizes that the properties of Spring Data set. */
	public static PageSizes of(@Nullable Environment environment) {
		return (environment != null)
				? new PageSizes(
						environment.getProperty("spring.data.web.pageable.default-page-size", Integer.class,
								DEFAULT.standard),
						environment.getProperty("spring.data.web.pageable.max-page-size", Integer.class, DEFAULT.max))
				: DEFAULT;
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
		int max = (ownMax != null) ? PropertyChecks.positive(ownMax, "rpcnet.serialization.max-page-size") : this.max;
		return new PageSizes(Math.min(this.standard, max), max);
	}

	/** Reveals the limit that the application's customizers set for controllers. */
	private static final class Resolver extends PageableHandlerMethodArgumentResolver {

		private PageSizes customize(PageSizes sizes,
				ObjectProvider<PageableHandlerMethodArgumentResolverCustomizer> customizers) {
			setMaxPageSize(sizes.max);
			customizers.orderedStream().forEach((customizer) -> customizer.customize(this));
			return new PageSizes(sizes.standard, getMaxPageSize());
		}

	}

}
