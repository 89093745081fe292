package io.rpcnet.internal.check.service;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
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
 */
final class CommittedErrors implements StartupCheck {

	private static final Set<Integer> BEGINNING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NESTED);

	@Override
	public List<Finding> check(ApplicationView application) {
		RouteTable routes = Objects.requireNonNull(application.routes());
		return application.beans()
			.getBeanProvider(TransactionAttributeSource.class)
			.stream()
			.flatMap((source) -> routes.contracts()
				.stream()
				.flatMap((contract) -> find(source, contract, routes.serviceType(contract), routes.listedErrors())))
			.toList();
	}

	private static Stream<Finding> find(TransactionAttributeSource source, Contract contract, Class<?> service,
			ListedErrors listed) {
		List<String> committed = contract.methods()
			.stream()
			.flatMap((method) -> Stream.concat(method.errors().stream(), listed.of(method).stream())
				.filter((error) -> commits(source, method, service, error.exception()))
				.map((error) -> "'%s' throws %s".formatted(method.route(), error.exception().getSimpleName())))
			.toList();
		return committed.isEmpty() ? Stream.empty() : Stream.of(Finding.warning(StartupWarning.COMMITTED_ERROR,
				contract.name(),
				"@Transactional commits if %s, because the exception is checked. Name it in 'rollbackFor', or in 'noRollbackFor' if that is intended"
					.formatted(String.join(", or ", committed))));
	}

	private static boolean commits(TransactionAttributeSource source, ContractMethod method, Class<?> service,
			Class<?> error) {
		return !RuntimeException.class.isAssignableFrom(error)
				&& source.getTransactionAttribute(method.javaMethod(),
						service) instanceof RuleBasedTransactionAttribute transaction
				&& !transaction.isReadOnly() && BEGINNING.contains(transaction.getPropagationBehavior())
				&& transaction.getRollbackRules()
					.stream()
					.noneMatch((rule) -> Supertypes.classes(error)
						.anyMatch((type) -> type.getName().contains(rule.getExceptionName())));
	}

}
