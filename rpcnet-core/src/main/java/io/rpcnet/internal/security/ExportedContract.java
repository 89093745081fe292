package io.rpcnet.internal.security;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.Contract;

/**
 * A contract with the service that implements it.
 *
 * @param contract the contract
 * @param service the class of the service, never that of a proxy
 * @param factory the {@code @Bean} method that creates the service, or null
 * @param siblings the types of all contracts that the service implements, including this
 * one
 */
public record ExportedContract(Contract contract, Class<?> service, @Nullable Method factory, Set<Class<?>> siblings) {

	public static ExportedContract of(Contract contract, Class<?> service, @Nullable Method factory,
			List<Contract> siblings) {
		return new ExportedContract(contract, service, factory,
				siblings.stream().map(Contract::type).collect(Collectors.toSet()));
	}

}
