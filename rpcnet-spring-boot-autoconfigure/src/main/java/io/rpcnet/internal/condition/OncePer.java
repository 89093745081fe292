package io.rpcnet.internal.condition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * Marks an auto-configuration or a bean that manages a part of a node, and must exist
 * only once for that part. A child context inherits the parts and the properties of its
 * parent, so all other conditions would match there again.
 * <p>
 * Does not match if an ancestor already has the auto-configuration, or a bean with the
 * name of the method, unless this context has a separate part to manage.
 */
@Conditional(OncePerCondition.class)
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface OncePer {

	/** The types of the managed parts. */
	Class<?>[] value();

}
