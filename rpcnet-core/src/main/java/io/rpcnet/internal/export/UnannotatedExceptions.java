package io.rpcnet.internal.export;

import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about exceptions that exported contracts declare, but that callers never receive,
 * because they are neither listed nor annotated with {@link RpcError}.
 *
 * @param contracts the exported contracts
 * @param listed the errors that the application lists
 */
public record UnannotatedExceptions(List<Contract> contracts, ListedErrors listed) {

	private static final Logger logger = LoggerFactory.getLogger(UnannotatedExceptions.class);

	public void check() {
		Map<Class<?>, Set<String>> routes = new LinkedHashMap<>();
		for (Contract contract : this.contracts) {
			for (ContractMethod method : contract.methods()) {
				DeclaredError.thrownBy(contract.type(), method.javaMethod())
					.filter((thrown) -> (isChecked(thrown) || isOfApplication(thrown)) && !isReceived(thrown))
					.forEach((thrown) -> routes.computeIfAbsent(thrown, (key) -> new TreeSet<>()).add(method.route()));
			}
		}
		routes.forEach(
				(exception, declaring) -> StartupWarning.UNANNOTATED_EXCEPTION.reportFor(exception.getName(), logger,
						"Callers of {} never receive the declared exception {}. Annotate the exception with @RpcError, "
								+ "list it in '{}' on both sides, or remove it from the contract",
						declaring, exception.getName(), ListedErrors.PROPERTY));
	}

	// An abstract class cannot be listed, so its subclasses stand for it
	private boolean isReceived(Class<?> thrown) {
		return DeclaredError.annotatedClass(thrown) != null || this.listed.errors()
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
