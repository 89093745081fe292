package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about declarations of a service that look as if they were exported, but have no
 * effect on its callers.
 *
 * @param service the class of the service
 * @param contracts the contracts that it exports
 */
public record UnexportedDeclarations(Class<?> service, List<Contract> contracts) {

	private static final Logger logger = LoggerFactory.getLogger(UnexportedDeclarations.class);

	public void check() {
		for (Class<?> type : Supertypes.all(this.service).toList()) {
			if (type.isAnnotationPresent(RpcContract.class) && !isPartOfAnnotatedContract(type)) {
				warnOfAnnotation(type);
			}
		}
		for (Contract contract : this.contracts) {
			// A JDK proxy overrides every method
			if (contract.type().isInterface() && !Proxy.isProxyClass(this.service)) {
				checkDefaultMethods(contract);
			}
		}
	}

	// A contract may extend another one, such as its previous version
	private boolean isPartOfAnnotatedContract(Class<?> type) {
		for (Contract contract : this.contracts) {
			if (type.isAssignableFrom(contract.type()) && contract.type().isAnnotationPresent(RpcContract.class)) {
				return true;
			}
		}
		return false;
	}

	private void warnOfAnnotation(Class<?> type) {
		StartupWarning.INEFFECTIVE_ANNOTATION.reportFor(this.service.getName(), logger,
				"@RpcContract on {} has no effect on the service {}, which exports {}. Annotate the exported type. "
						+ "If you cannot change an interface, or need several names or versions of it, implement an annotated subinterface, and import that in callers",
				type.getName(), this.service.getName(),
				this.contracts.stream()
					.map((contract) -> "%s as '%s' in version %d".formatted(contract.type().getName(), contract.name(),
							contract.version()))
					.collect(Collectors.joining(", and ")));
	}

	private void checkDefaultMethods(Contract contract) {
		Set<String> overridden = new TreeSet<>();
		for (Method method : contract.type().getMethods()) {
			if (method.isDefault() && !method.isBridge() && !Contract.isOfFramework(method.getDeclaringClass())
					&& isOverridden(method, contract)) {
				overridden.add(method.getName());
			}
		}
		if (!overridden.isEmpty()) {
			StartupWarning.HIDDEN_SERVICE.reportFor(this.service.getName(), logger,
					"The service {} overrides the default methods {} of '{}', but callers run the interface's code instead. "
							+ "To export these methods, make them abstract, or redeclare them as abstract in a subinterface that both sides use",
					this.service.getName(), overridden, contract.name());
		}
	}

	private boolean isOverridden(Method method, Contract contract) {
		Method implementation = AopUtils.getMostSpecificMethod(method, this.service);
		// Kotlin adds bridges that only call the default method
		return !implementation.isBridge() && !implementation.getDeclaringClass().isAssignableFrom(contract.type());
	}

}
