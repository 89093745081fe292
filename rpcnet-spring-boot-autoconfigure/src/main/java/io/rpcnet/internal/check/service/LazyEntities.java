package io.rpcnet.internal.check.service;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * Warns about results with lazy JPA associations that no open entity manager can load.
 */
final class LazyEntities implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		return Objects.requireNonNull(application.routes()).applicationMethods().flatMap(LazyEntities::find).toList();
	}

	private static Stream<Finding> find(ServiceMethod handler) {
		ContractMethod method = handler.contractMethod();
		boolean coverable = handler.mayBlock() && method.result().style() == ResultStyle.PLAIN;
		if ((coverable && handler.isScoped())
				|| PayloadCodecs.classesIn(Stream.ofNullable(method.resultType())).noneMatch(LazyEntities::isLazy)) {
			return Stream.empty();
		}
		return Stream.of(Finding.warning(StartupWarning.LAZY_ENTITY, method.service(),
				"'%s' returns entities with lazy associations, so calls will fail unless the handler loads them. Return records, or %s"
					.formatted(method.route(), coverable ? "set 'rpcnet.server.handlers.open-entity-manager' to true"
							: "a plain value or a List from a blocking handler")));
	}

	private static boolean isLazy(Class<?> type) {
		List<AnnotatedElement> members = new ArrayList<>(List.of(type.getMethods()));
		ReflectionUtils.doWithFields(type, members::add);
		return members.stream()
			.filter((member) -> !member.isAnnotationPresent(JsonIgnore.class))
			.flatMap((member) -> MergedAnnotations.from(member).stream())
			.anyMatch((annotation) -> annotation.getValue("fetch").map(String::valueOf).orElse("").equals("LAZY"));
	}

}
