package io.rpcnet.internal.condition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the beans of an auto-configuration lazy if no setting with a prefix is set. They
 * are created at the start only to detect wrong settings.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface LazyUnlessSet {

	/**
	 * The prefix of the settings.
	 * @return the prefix, without a dot at its end
	 */
	String value();

}
