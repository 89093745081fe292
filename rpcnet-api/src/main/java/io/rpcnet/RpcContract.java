package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name and version of a contract on the wire. Client and server share the name,
 * the methods and the shape of the payloads. They need not share the Java interface.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RpcContract {

	/**
	 * Return the contract's name: 1 to 128 letters, digits, {@code .}, {@code _} and
	 * {@code -}. A route is this name, a dot and the method's name.
	 * @return the name, or empty for the simple name of the type
	 */
	String name() default "";

	/**
	 * Return the contract's version. A typed client requests its own version. A call
	 * without a version goes to the newest.
	 * @return the version, from 1
	 */
	int version() default 1;

}
