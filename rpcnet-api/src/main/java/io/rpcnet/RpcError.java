package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an exception as a business error. If a contract method declares the exception in
 * its {@code throws} clause, the caller receives an instance of the same class, with its
 * message and its properties. An unchecked exception that the method does not declare
 * arrives as an {@link RpcException} with its type and details, unless it comes from a
 * nested call. Business errors are never retried, and do not count as failures of the
 * node.
 *
 * <pre class="code">
 * &#064;RpcError(type = "shop/out-of-stock")
 * public class OutOfStockException extends RuntimeException {
 *
 *     public OutOfStockException(String item, int left) { ... }
 *
 *     public String getItem() { ... }
 *
 *     public int getLeft() { ... }
 *
 * }
 * </pre>
 *
 * The class name, the cause and the stack trace are never sent. The server logs a cause
 * with the request id, at most once in ten seconds for each type. The message is sent,
 * also in HTTP responses.
 * <h2>Declaring errors</h2>
 * <p>
 * The exception can be checked or unchecked. A method that returns a future, a
 * {@code Mono} or a {@code Flux} also declares it, and its result then fails with it. In
 * Kotlin, use {@code @Throws}.
 * <p>
 * The {@link #type() type} selects among the classes that the caller's method declares,
 * and a subclass arrives as the nearest declared class. To declare several errors at
 * once, declare a sealed superclass and annotate its subclasses. Declaring any other
 * superclass does not declare them. An undeclared exception that is checked, or that
 * comes from a nested call, fails the call with {@link RpcStatus#INTERNAL}. A node warns
 * at startup if a contract declares a checked exception without this annotation, because
 * callers never receive it.
 * <p>
 * To use an exception without annotating or declaring it, list it in
 * {@link io.rpcnet.codec.ErrorProperties rpcnet.errors.classes}.
 * <h2>Requirements for the class</h2>
 * <p>
 * The properties of the exception are its public fields and the values of its getters,
 * such as {@code getItem()} or {@code item()}. They can have any type that JSON supports.
 * To exclude a property, make its field {@code transient}, or annotate it with
 * {@code @JsonIgnore}. Other Jackson annotations on the exception have no effect.
 * <p>
 * The caller rebuilds the exception with a constructor whose parameters are named
 * {@code message} (or {@code msg}) or after properties, and then calls setters. The
 * parameter of a cause or of an excluded property receives null. If a property then has
 * another value than the one that was sent, the caller sets the field that its getter
 * returns. The application fails to start if no constructor fits, or if the class was
 * compiled without {@code -parameters}.
 * <p>
 * The server rebuilds the first eight exceptions of each class in the same way, and logs
 * a warning that names each property whose value still differs. If no constructor
 * reproduces the message, the exception arrives with another message, and the client logs
 * a warning.
 * <p>
 * Properties can be added and removed: the caller ignores unknown ones, and missing ones
 * are null, 0 or false. They are sent as {@link RpcException#withDetails details}, and
 * are limited to 16 KB. If the details are missing or the constructor throws, the caller
 * receives the {@link RpcException}, with the reason as a suppressed exception.
 *
 * @since 0.1.0
 * @see RpcException#isBusinessError()
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RpcError {

	/**
	 * Return the type that identifies the error on the wire, such as
	 * {@code shop/out-of-stock}: 1 to 128 letters, digits, {@code .}, {@code _},
	 * {@code -} and {@code /}. The prefix {@code rpcnet/} is reserved.
	 * @return the type, unique among the errors of a method
	 */
	String type();

	/**
	 * Return the status of the call: {@link RpcStatus#INVALID_ARGUMENT} (HTTP 409) or
	 * {@link RpcStatus#NOT_FOUND} (HTTP 404).
	 * @return the status
	 */
	RpcStatus status() default RpcStatus.INVALID_ARGUMENT;

}
