package io.rpcnet.internal.export;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.RpcError;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about checked exceptions that exported contracts declare without
 * {@link RpcError}. Callers must catch them, but never receive them.
 *
 * @param contracts the exported contracts
 */
public record UnannotatedExceptions(List<Contract> contracts) {

	private static final Logger logger = LoggerFactory.getLogger(UnannotatedExceptions.class);

	public void check() {
		Map<String, Set<String>> routes = new TreeMap<>();
		for (Contract contract : this.contracts) {
			for (ContractMethod method : contract.methods()) {
				DeclaredError.thrownBy(contract.type(), method.javaMethod())
					.filter((thrown) -> isChecked(thrown) && DeclaredError.annotatedClass(thrown) == null)
					.forEach((thrown) -> routes.computeIfAbsent(thrown.getName(), (name) -> new TreeSet<>())
						.add(method.route()));
			}
		}
		routes.forEach((exception, declaring) -> StartupWarning.UNANNOTATED_EXCEPTION.reportFor(exception, logger,
				"Callers of {} never receive the declared exception {}, but an RpcException. Annotate the exception "
						+ "with @RpcError, or remove it from the contract",
				declaring, exception));
	}

	private static boolean isChecked(Class<?> thrown) {
		return !RuntimeException.class.isAssignableFrom(thrown) && !Error.class.isAssignableFrom(thrown);
	}

}
