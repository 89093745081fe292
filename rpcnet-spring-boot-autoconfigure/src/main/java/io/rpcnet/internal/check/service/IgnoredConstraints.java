package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import jakarta.validation.Validator;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.internal.contract.Validators;
import io.rpcnet.internal.server.route.RouteTable;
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
				}
				else if (!validator && byDefault) {
					findings.addAll(MissingValidator.find(contract, service.type()));
				}
			}
		}
		return findings;
	}

}
