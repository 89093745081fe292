package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a method of an {@link RpcService} never blocks, although it returns a
 * plain value, {@code void} or a future. It is then called on the event loop, like a
 * method that returns {@code Mono}, which saves two thread switches. If it blocks anyway,
 * it delays all calls on the connections of that event loop.
 * <p>
 * On a class, the annotation applies to all methods that the class declares or inherits.
 * On the {@code @Bean} method of a service, it applies to all methods of the service. It
 * describes an implementation, so a method that overrides another does not inherit it,
 * and it is not allowed on an interface.
 * <p>
 * The application fails to start if the annotation has no effect, or applies to a method
 * that blocks by declaration, such as one with {@code @Transactional}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface RpcNonBlocking {

}
