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
 * The parameters of a constructor are matched by name to {@code message} and to the
 * getters. The application fails to start if no constructor matches. The class name, the
 * cause and the stack trace are never sent.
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
