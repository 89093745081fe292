package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AspectJPrecedenceInformation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.contract.Contract;

/**
 * Finds the Spring AOP advice around the handlers of exported controllers. It also runs
 * for RPC calls, but a check that reads the HTTP request may then admit every caller.
 *
 * @param beans the beans of the application
 * @param controllers the exported controllers
 */
record AspectFeatures(List<BeanOrigin> beans, List<ExportedController> controllers) {

	Stream<Difference> find() {
		Map<String, List<Use>> aspects = this.controllers.stream()
			.flatMap(this::uses)
			.distinct()
			.collect(Collectors.groupingBy(Use::aspect));
		return Stream.concat(aspects.entrySet().stream().flatMap((each) -> describe(each.getKey(), each.getValue())),
				scoped());
	}

	private Stream<Use> uses(ExportedController controller) {
		return advisors(controller.bean()).filter((advisor) -> !isHarmless(advisor))
			.flatMap((advisor) -> controller.handlers()
				.filter((handler) -> applies(advisor, handler, controller.type()))
				.map((handler) -> new Use(name(advisor), controller.contract(), handler)));
	}

	// Accepting an aspect that selects methods must not hide it on another contract
	private Stream<Difference> describe(String aspect, List<Use> uses) {
		if (this.controllers.size() > 1
				&& uses.size() == this.controllers.stream().flatMap(ExportedController::handlers).count()) {
			return Stream.of(describe(Difference.APPLICATION, aspect, "all methods"));
		}
		Map<String, Set<String>> methods = new HashMap<>();
		uses.forEach((use) -> methods.computeIfAbsent(use.contract().name(), (name) -> new TreeSet<>())
			.add(use.handler().getName()));
		return methods.entrySet().stream().map((each) -> describe(each.getKey(), aspect, each.getValue().toString()));
	}

	private static Difference describe(String scope, String aspect, String methods) {
		return Difference.unchecked(scope, aspect, "the aspect '%s' around %s".formatted(aspect, methods),
				Replacement.ASPECT);
	}

	// The advice is on the target, which may not exist yet
	private Stream<Difference> scoped() {
		return this.controllers.stream()
			.filter((controller) -> controller.bean() instanceof ScopedObject)
			.map((controller) -> Difference
				.unchecked(controller.scope(), "aspects", "any aspect of this scoped controller", Replacement.ASPECT)
				.warningIf(this.beans.stream().noneMatch(this::isOwnAspect)));
	}

	// Method security has advisors that most applications never use
	private boolean isOwnAspect(BeanOrigin bean) {
		return (bean.singleton() instanceof Advisor advisor)
				? !isHarmless(advisor) && !bean.type().getName().startsWith("org.springframework.security.")
				: MergedAnnotations.from(bean.type()).isPresent("org.aspectj.lang.annotation.Aspect")
						&& !HarmlessExtensions.contain(bean);
	}

	private static Stream<Advisor> advisors(@Nullable Object bean) {
		return (bean instanceof Advised proxy && !(bean instanceof ScopedObject))
				? Stream.concat(Stream.of(proxy.getAdvisors()), advisors(AopProxyUtils.getSingletonTarget(proxy)))
				: Stream.empty();
	}

	private static boolean applies(Advisor advisor, Method handler, Class<?> type) {
		return !(advisor instanceof PointcutAdvisor selective)
				|| selective.getPointcut().getMethodMatcher().matches(handler, type);
	}

	private boolean isHarmless(Advisor advisor) {
		if (advisor instanceof AspectJPrecedenceInformation aspect) {
			return this.beans.stream()
				.anyMatch((bean) -> bean.name().equals(aspect.getAspectName()) && HarmlessExtensions.contain(bean));
		}
		return HarmlessExtensions.contain(advisor.getAdvice().getClass());
	}

	private String name(Advisor advisor) {
		if (advisor instanceof AspectJPrecedenceInformation aspect) {
			return aspect.getAspectName();
		}
		return BeanOrigin.nameOf(advisor, this.beans).orElseGet(() -> Difference.keyOf(advisor.getAdvice()));
	}

	private record Use(String aspect, Contract contract, Method handler) {
	}

}
