package io.rpcnet.behaviour;

/**
 * The typed clients of a caller.
 */
@FunctionalInterface
public interface Clients {

	<T> T of(Class<T> contract);

}
