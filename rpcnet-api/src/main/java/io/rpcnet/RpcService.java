package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

/**
 * Exports a bean as an RPC service. Exported are the first of these that exist: the
 * interfaces of the class with {@link RpcContract}; its other interfaces with methods to
 * call, except those of Java, Spring and other frameworks; the public methods of the
 * class itself.
 * <p>
 * The RPC listener starts if there is at least one such bean. A method that returns
 * {@code Mono} or {@code Flux} is called on an event loop and must not block. Any other
 * method is called on a thread that may block.
 * <p>
 * The annotation goes on the class or on a {@code @Bean} method. Put it on the method if
 * the method returns another type and does not itself call the constructor of such a
 * class: services must be known before the beans are created.
 *
 * @since 0.1.0
 */
@Documented
@Component
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface RpcService {

	/**
	 * Return the bean name. On a {@code @Bean} method, {@code @Bean} sets the name
	 * instead.
	 * @return the bean name, or empty to let Spring choose it
	 */
	@AliasFor(annotation = Component.class)
	String value() default "";

}
