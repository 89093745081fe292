package io.rpcnet.internal.check.service;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about exceptions that exported contracts declare, but that callers never receive,
 * because they are neither listed nor annotated with {@link RpcError}.
 */
final class UnannotatedExceptions implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		ListedErrors listed = Objects.requireNonNull(application.routes()).listedErrors();
		Map<Class<?>, Set<String>> routes = new LinkedHashMap<>();
		for (Contract contract : application.contracts()) {
			for (ContractMethod method : contract.methods()) {
				for (Class<?> thrown : DeclaredError.thrownBy(contract.type(), method.javaMethod()).toList()) {
					if ((isChecked(thrown) || isOfApplication(thrown)) && !isReceived(thrown, listed)) {
						routes.computeIfAbsent(thrown, (key) -> new TreeSet<>()).add(method.route());
					}
				}
			}
		}
		List<Finding> findings = new ArrayList<>();
		routes.forEach((exception, declaring) -> findings.add(Finding.warning(StartupWarning.UNANNOTATED_EXCEPTION,
				exception.getName(),
				"Callers of %s never receive the declared exception %s. Annotate the exception with @RpcError, list it in '%s' on both sides, or remove it from the contract"
					.formatted(declaring, exception.getName(), ListedErrors.PROPERTY))));
		return findings;
	}

	// An abstract class cannot be listed, so its subclasses stand for it
	private static boolean isReceived(Class<?> thrown, ListedErrors listed) {
		return DeclaredError.annotatedClass(thrown) != null || listed.errors()
			.stream()
			.map(DeclaredError::exception)
			.anyMatch(Modifier.isAbstract(thrown.getModifiers()) ? thrown::isAssignableFrom : thrown::equals);
	}

	private static boolean isOfApplication(Class<?> thrown) {
		return Exception.class.isAssignableFrom(thrown) && thrown != RpcException.class
				&& !Contract.isOfFramework(thrown);
	}

	private static boolean isChecked(Class<?> thrown) {
		return !RuntimeException.class.isAssignableFrom(thrown) && !Error.class.isAssignableFrom(thrown);
	}

}
