package io.rpcnet.internal.security;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.Contract;

/**
 * A contract with the service that implements it.
 *
 * @param contract the contract
 * @param service the class of the service, never that of a proxy
 * @param factory the {@code @Bean} method that creates the service, or null
 * @param siblings all contracts that the service implements, including this one
 */
public record ExportedContract(Contract contract, Class<?> service, @Nullable Method factory, List<Contract> siblings) {

}
