package io.rpcnet.internal.security;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;

/**
 * A contract with the service that implements it.
 *
 * @param contract the contract
 * @param service the class of the service, never that of a proxy
 * @param factory the {@code @Bean} method that creates the service, or null
 * @param siblings all contracts that the service implements, including this one
 */
public record ExportedContract(Contract contract, Class<?> service, @Nullable Method factory, List<Contract> siblings) {

	/** Return whether another contract of the service has a rule for the same method. */
	public boolean isClosedElsewhere(ContractMethod method) {
		return this.siblings.size() > 1 && new AnnotatedRules(this).isClosedElsewhere(method);
	}

}
