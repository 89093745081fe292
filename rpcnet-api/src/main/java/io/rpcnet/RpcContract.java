package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name and version of a contract on the wire. The client and the server must
 * agree on the name, the methods and the structure of the payloads. They do not have to
 * share the Java interface.
 * <p>
 * A result can be a plain value, {@code void}, an {@code Optional}, a
 * {@code CompletableFuture}, a {@code CompletionStage}, or any type that Spring's
 * {@code ReactiveAdapterRegistry} supports. Reactive types with at most one value behave
 * like {@code Mono}, and the others like {@code Flux}. A {@code Mono} or a future can
 * contain an {@code Optional}.
 * <p>
 * If a handler returns null or an empty result, and the caller's copy of the contract
 * declares a primitive return type, the caller receives zero or {@code false}.
 * <p>
 * A contract can extend a generic interface if it supplies concrete type arguments. A
 * wildcard other than {@code super} is treated as its bound, so {@code ?} and Kotlin's
 * {@code Any} mean {@code Object}.
 * <p>
 * If a contract is public, the classes that its methods return must also be public.
 * Otherwise, a warning is logged when the client is created, and calls of such a method
 * fail without being sent.
 * <p>
 * The application fails to start if two imported interfaces get the same name by
 * accident, such as {@code a.Types} and {@code b.Types}. Two interfaces with the same
 * explicit name are treated as copies of one contract.
 * <p>
 * A server rejects a call if both sides have different interfaces and neither declares
 * the name, unless the service is a controller. The client then tries another node. A
 * server also rejects a call whose parameters have the names of its own in another order,
 * if both sides are compiled with {@code -parameters}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RpcContract {

	/**
	 * Return the contract's name: 1 to 128 letters, digits, {@code .}, {@code _} and
	 * {@code -}. A route consists of this name, a dot and the {@link RpcMethod#name()
	 * method name}.
	 * @return the name, or empty for the simple name of the type
	 */
	String name() default "";

	/**
	 * Return the contract's version. A typed client requests the version of its contract.
	 * A call without a version is routed to the newest version.
	 * @return the version, starting at 1
	 */
	int version() default 1;

}
