package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

/**
 * Exports a bean as an RPC service. If the class implements interfaces annotated with
 * {@link RpcContract}, those interfaces are exported. Otherwise, its other interfaces
 * with callable methods are exported, except interfaces of Java, Spring and other
 * frameworks. If there are none, the public methods of the class itself are exported.
 * <p>
 * The RPC listener starts if there is at least one such bean. A method that returns
 * {@code Mono} or {@code Flux} is called on an event loop and must not block. Any other
 * method is called on a thread that may block, unless it has {@link RpcNonBlocking}.
 * <p>
 * Place the annotation on the class or on a {@code @Bean} method. It must be on the
 * {@code @Bean} method if that method declares a different return type and does not
 * directly call the constructor of an annotated class, because services are detected
 * before beans are created.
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
