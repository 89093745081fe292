package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Requires the caller to have permissions for a method of a service.
 * <p>
 * The first annotation found applies: on the service's method, on the contract's method,
 * on the service's class, on the contract. Settings under
 * {@code rpcnet.security.contracts} for the method or the contract replace the annotation
 * in that place. The permissions are those of the caller's token, or else of its
 * certificate. They are checked before the payload is read.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface RequiresPermission {

	/**
	 * Return the required permissions. The caller needs all of them.
	 * @return names as they appear in tokens, such as {@code compute:execute}
	 */
	String[] value() default {};

	/**
	 * Return alternative permissions. The caller needs one of them.
	 * @return names as they appear in tokens
	 */
	String[] anyOf() default {};

}
