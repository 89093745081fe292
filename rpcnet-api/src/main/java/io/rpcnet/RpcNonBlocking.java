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
 * The method has the same context, security, validation and errors as a blocking handler.
 * The thread pool does not limit it, and a cancellation does not interrupt it.
 * <p>
 * The application fails to start in these cases:
 * <ul>
 * <li>The method would block because of {@code @Transactional} (Spring's or Jakarta's),
 * Spring's {@code @Retryable} or a waiting {@code @ConcurrencyLimit}, on the method, its
 * class or an interface.</li>
 * <li>The method takes a stream and returns a plain value or {@code void}, so it would
 * have to wait for the items.</li>
 * <li>The annotation has no effect: it is on an interface, on a bean that is not a
 * service, or only on methods that are reactive or not exported.</li>
 * </ul>
 * <p>
 * These checks run only in an application that has a service, and do not cover other
 * beans that the method calls.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface RpcNonBlocking {

}
