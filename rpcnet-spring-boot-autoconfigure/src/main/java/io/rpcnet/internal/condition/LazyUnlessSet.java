package io.rpcnet.internal.condition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the beans of an auto-configuration lazy if no property with a prefix is set. They
 * are created at startup only to detect invalid properties.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface LazyUnlessSet {

	/**
	 * The prefix of the properties.
	 * @return the prefix, without a dot at its end
	 */
	String value();

}
