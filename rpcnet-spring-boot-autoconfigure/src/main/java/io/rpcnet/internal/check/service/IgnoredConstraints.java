package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import jakarta.validation.Validator;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.internal.contract.Validators;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.service.HandlerProperties;

/**
 * Finds the constraints of arguments that are not applied, with or without a validator.
 */
final class IgnoredConstraints implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		boolean byDefault = application.beans().getBean(HandlerProperties.class).validateArguments();
		boolean validator = ValidatedMethod.VALIDATION_PRESENT
				&& Validators.find(application.beans().getBeanProvider(Validator.class)) != null;
		List<Finding> findings = new ArrayList<>();
		for (RouteTable.Service service : application.services()) {
			for (Contract contract : service.contracts()) {
				if (validator && ValidatedMethod.of(contract.methods().get(0), service.type(), byDefault) != null) {
					findings.addAll(UnsupportedConstraints.find(contract, service.type()));
					findings.addAll(rejected(contract, Objects.requireNonNull(application.routes())));
				}
				else if (!validator && byDefault) {
					findings.addAll(MissingValidator.find(contract, service.type()));
				}
			}
		}
		return findings;
	}

	// The validator rejects a whole class, so its methods have the same problem
	private static List<Finding> rejected(Contract contract, RouteTable routes) {
		List<ServiceMethod> methods = routes.methods(contract)
			.filter((each) -> each.constraintProblem() != null)
			.toList();
		return methods.isEmpty() ? List.of()
				: List.of(Finding.error(StartupWarning.IGNORED_CONSTRAINT, contract.name(),
						"Some constraints of the methods %s in %s are not applied to RPC calls. %s".formatted(
								methods.stream().map((each) -> each.contractMethod().name()).toList(),
								routes.serviceType(contract).getName(), methods.get(0).constraintProblem())));
	}

}
