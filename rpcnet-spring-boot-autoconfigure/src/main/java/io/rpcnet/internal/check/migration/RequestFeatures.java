package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds what depends on the current HTTP request, which an RPC call lacks.
 *
 * @param beans the beans of the application
 * @param controllers the exported controllers
 */
record RequestFeatures(List<BeanOrigin> beans, List<ExportedController> controllers) {

	private static final Set<String> SCOPES = Set.of("request", "session");

	/** The types for which Spring injects a proxy of the current request. */
	private static final String[] PROXIES = { "jakarta.servlet.http.*", "jakarta.servlet.ServletRequest",
			"jakarta.servlet.ServletResponse", "org.springframework.web.context.request.WebRequest" };

	private static final String LOCALE = "spring.web.locale";

	Stream<Difference> find() {
		return Stream.of(scopedBeans(), this.controllers.stream().flatMap(RequestFeatures::fields), locale())
			.flatMap(Function.identity());
	}

	private Stream<Difference> scopedBeans() {
		return this.beans.stream()
			.filter((bean) -> SCOPES.contains(bean.scope()))
			.map((bean) -> unavailable(Difference.APPLICATION, bean.name(), bean.scope() + "-scoped bean"));
	}

	private static Stream<Difference> fields(ExportedController controller) {
		return Supertypes.all(controller.type())
			.flatMap((type) -> Stream.of(type.getDeclaredFields()))
			.filter((field) -> PatternMatchUtils.simpleMatch(PROXIES, field.getType().getName()))
			.map((field) -> unavailable(controller.scope(), field.getName(), field.getType().getSimpleName()));
	}

	private static Difference unavailable(String scope, String name, String kind) {
		return new Difference(scope, name, "RPC calls fail if they use the %s '%s'".formatted(kind, name),
				Replacement.REQUEST);
	}

	private Stream<Difference> locale() {
		return BeanOrigin.singletons(this.beans, Environment.class)
			.filter((environment) -> environment.containsProperty(LOCALE))
			.map((environment) -> Difference.lost(Difference.APPLICATION, "locale", "'" + LOCALE + "'",
					Replacement.LOCALE));
	}

}
