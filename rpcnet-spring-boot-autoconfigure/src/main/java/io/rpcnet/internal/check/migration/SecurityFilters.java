package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import io.rpcnet.internal.check.migration.TokenFilter.Match;

/**
 * Finds an application's security filter chains, and the filters that it has added to
 * them. The {@code bypassed-filter-chain} check covers Spring Security's own filters.
 *
 * @param beans the beans of the application
 */
record SecurityFilters(List<BeanOrigin> beans) {

	private static final String SERVLET = "org.springframework.security.web.SecurityFilterChain";

	private static final String REACTIVE = "org.springframework.security.web.server.SecurityWebFilterChain";

	/**
	 * Report the chains and customizers that may have their own checks of tokens. A check
	 * is certainly missing only if no other chain can be the one that RPC calls follow.
	 * @param match compares a filter with RPC calls
	 */
	List<ChainTokenCheck> tokenChecks(Function<Object, Match> match) {
		Map<BeanOrigin, List<Match>> chains = new LinkedHashMap<>();
		ownChains().forEach((chain) -> chains.put(chain, matches(chain, match)));
		boolean certain = chains.values().stream().flatMap(List::stream).allMatch(Match.IGNORED::equals);
		List<ChainTokenCheck> checks = new ArrayList<>();
		chains.forEach((chain, matches) -> {
			if (!matches.stream().allMatch(Match.SAME::equals) || filters(chain).anyMatch(SecurityFilters::isAdded)) {
				checks.add(new ChainTokenCheck(chain.name(), certain && !matches.isEmpty()));
			}
		});
		ownCustomizers().forEach((customizer) -> checks.add(new ChainTokenCheck(customizer.name(), false)));
		return checks;
	}

	/** Return the filters of the application's chains that can verify bearer tokens. */
	Stream<?> tokenFilters() {
		return ownChains().flatMap(SecurityFilters::filters).filter(TokenFilter::isOne);
	}

	/** Name the application's singleton chains that have not been created. */
	Stream<String> lazyChains() {
		return ownChains()
			.filter((chain) -> chain.singleton() == null && Set.of("", "singleton").contains(chain.scope()))
			.map(BeanOrigin::name);
	}

	// The filters of a scoped chain are unknown
	private static List<Match> matches(BeanOrigin chain, Function<Object, Match> match) {
		return !chain.type().isInstance(chain.singleton()) ? List.of(Match.UNKNOWN)
				: filters(chain).filter(TokenFilter::isOne).map(match).toList();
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

	/**
	 * A bean with which HTTP requests may verify tokens in their own way.
	 *
	 * @param bean the name of a filter chain or of its customizer
	 * @param certain whether it has checks that RPC calls skip
	 */
	record ChainTokenCheck(String bean, boolean certain) {

	}

}
