package io.rpcnet.internal.migration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

/**
 * Finds an application's security filter chains, and the filters that it has added to
 * them. The {@code bypassed-filter-chain} warning covers Spring Security's own filters.
 *
 * @param beans the beans of the application
 */
record SecurityFilters(List<BeanOrigin> beans) {

	private static final String SERVLET = "org.springframework.security.web.SecurityFilterChain";

	private static final String REACTIVE = "org.springframework.security.web.server.SecurityWebFilterChain";

	/** The filters of Spring Security that can verify bearer tokens. */
	private static final Set<String> TOKEN_FILTERS = Set.of("BearerTokenAuthenticationFilter", "AuthenticationFilter",
			"AuthenticationWebFilter");

	/**
	 * Name the chains and customizers that may have their own checks of tokens. No public
	 * method returns the decoder or the authentication manager of a filter.
	 */
	List<String> tokenChecks() {
		return Stream.concat(ownChains().filter(SecurityFilters::mayCheckTokens), ownCustomizers())
			.map(BeanOrigin::name)
			.toList();
	}

	// The filters of a lazy or scoped chain are unknown
	private static boolean mayCheckTokens(BeanOrigin chain) {
		return !chain.type().isInstance(chain.singleton()) || filters(chain)
			.anyMatch((filter) -> isAdded(filter) || TOKEN_FILTERS.contains(filter.getClass().getSimpleName()));
	}

	Stream<Difference> find() {
		return Stream.of(added(), chains(), customizers()).flatMap(Function.identity());
	}

	// These also change the default chain
	private Stream<BeanOrigin> ownCustomizers() {
		return this.beans.stream()
			.filter((bean) -> bean.is("org.springframework.security.config.Customizer") && !isDefault(bean));
	}

	private Stream<BeanOrigin> ownChains() {
		return this.beans.stream().filter((bean) -> (bean.is(SERVLET) || bean.is(REACTIVE)) && !isDefault(bean));
	}

	private Stream<Difference> customizers() {
		return ownCustomizers().map((bean) -> Difference.unchecked(Difference.APPLICATION, bean.name(),
				"any URL rules of the security customizer '%s'".formatted(bean.name()), Replacement.URL_RULES));
	}

	// No public method returns the rules of a chain
	private Stream<Difference> chains() {
		return ownChains().map((bean) -> Difference.unchecked(Difference.APPLICATION, bean.name(),
				((bean.singleton() != null) ? "the URL rules of the filter chain '%s'"
						: "the URL rules and filters of the lazy filter chain '%s'")
					.formatted(bean.name()),
				Replacement.URL_RULES));
	}

	// The chains of Spring Boot only require authentication
	private static boolean isDefault(BeanOrigin chain) {
		Method factory = chain.factory();
		return HarmlessExtensions.contain(chain)
				|| (factory != null && factory.getDeclaringClass().getName().startsWith("org.springframework.boot."));
	}

	private Stream<Difference> added() {
		Stream<?> added = this.beans.stream()
			.flatMap(SecurityFilters::filters)
			.filter(SecurityFilters::isAdded)
			// A filter that is a bean is reported as such
			.filter((filter) -> BeanOrigin.nameOf(filter, this.beans).isEmpty());
		return Difference.keysOf(added)
			.map((name) -> Difference.lost(Difference.APPLICATION, name, "the security filter " + name,
					Replacement.FILTER));
	}

	private static boolean isAdded(Object filter) {
		return !filter.getClass().getName().startsWith("org.springframework.security.")
				&& !HarmlessExtensions.contain(filter.getClass());
	}

	// The names are compared first, because Spring Security is optional
	private static Stream<?> filters(BeanOrigin bean) {
		if (bean.is(SERVLET) && bean.singleton() instanceof SecurityFilterChain chain) {
			return chain.getFilters().stream();
		}
		if (bean.is(REACTIVE) && bean.singleton() instanceof SecurityWebFilterChain chain) {
			return chain.getWebFilters().toStream();
		}
		return Stream.empty();
	}

}
