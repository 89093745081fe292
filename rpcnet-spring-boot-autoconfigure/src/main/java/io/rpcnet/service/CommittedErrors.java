package io.rpcnet.service;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Warns about checked business errors that commit the transaction of their handler,
 * although the caller receives a failure. Requires Spring's transaction support, which is
 * optional.
 *
 * @param source the application's transaction rules
 */
record CommittedErrors(TransactionAttributeSource source) {

	private static final Set<Integer> BEGINNING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NESTED);

	static void check(RouteTable routes, ObjectProvider<TransactionAttributeSource> sources) {
		sources.forEach((source) -> routes.contracts()
			.forEach((contract) -> new CommittedErrors(source).check(contract, routes.serviceType(contract),
					routes.listedErrors())));
	}

	private void check(Contract contract, Class<?> service, ListedErrors listed) {
		List<String> committed = contract.methods()
			.stream()
			.flatMap((method) -> Stream.concat(method.errors().stream(), listed.of(method).stream())
				.filter((error) -> commits(method, service, error.exception()))
				.map((error) -> "'%s' throws %s".formatted(method.route(), error.exception().getSimpleName())))
			.toList();
		if (!committed.isEmpty()) {
			StartupWarning.COMMITTED_ERROR.reportFor(contract.name(),
					LoggerFactory.getLogger(RpcServiceAutoConfiguration.class),
					"@Transactional commits if {}, because the exception is checked. Name it in 'rollbackFor', or in 'noRollbackFor' if that is intended",
					String.join(", or ", committed));
		}
	}

	private boolean commits(ContractMethod method, Class<?> service, Class<?> error) {
		return !RuntimeException.class.isAssignableFrom(error)
				&& this.source.getTransactionAttribute(method.javaMethod(),
						service) instanceof RuleBasedTransactionAttribute transaction
				&& !transaction.isReadOnly() && BEGINNING.contains(transaction.getPropagationBehavior())
				&& transaction.getRollbackRules()
					.stream()
					.noneMatch((rule) -> Supertypes.classes(error)
						.anyMatch((type) -> type.getName().contains(rule.getExceptionName())));
	}

}
