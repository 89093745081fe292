package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

/**
 * Exports a bean as an RPC service. The RPC listener starts if there is at least one such
 * bean. The first of the following that exists is exported:
 * <ol>
 * <li>The interfaces of the class that are annotated with {@link RpcContract}.</li>
 * <li>Its other interfaces with callable methods, each under its simple name, except
 * those of Java, Jakarta, Kotlin, Groovy, Spring, Micrometer, Reactor and SLF4J.</li>
 * <li>The public methods of the class, except those that Spring or Micrometer calls:
 * {@code close()}, {@code destroy()}, message listeners, setters of a
 * {@code @ConfigurationProperties} class, and methods with {@code @Scheduled},
 * {@code @EventListener}, {@code @PostConstruct} or {@code @Autowired}.</li>
 * </ol>
 * <p>
 * Without {@link RpcContract}, an exported class causes a warning, and several interfaces
 * prevent startup. Static and default methods are not exported, so overriding a default
 * method also prevents startup. To export a default method, redeclare it without a body
 * in a subinterface, and use that subinterface as the contract. A service with a scoped
 * proxy, such as that of Spring Cloud's {@code @RefreshScope}, is called through the
 * proxy.
 * <p>
 * Place the annotation on the class or on a {@code @Bean} method. It must be on the
 * {@code @Bean} method if that method declares a different return type and does not
 * directly call the constructor of an annotated class, because services are detected
 * before beans are created. If a {@code BeanDefinitionRegistryPostProcessor} registers
 * all services, set {@code rpcnet.server.enabled=true}, because they appear too late to
 * start the listener.
 * <h2>Parent and child contexts</h2>
 * <p>
 * In a hierarchy of application contexts, RpcNet exports only the services of the context
 * that starts the RPC listener or joins the cluster. If that context is the parent and
 * the node is ready, a child context that starts, fails or closes does not affect whether
 * the node receives calls. To run a separate node in each child context, leave
 * {@code @EnableAutoConfiguration} out of the parent.
 * <h2>Threads</h2>
 * <p>
 * A reactive method or a Kotlin {@code suspend} function is called on an event loop and
 * must not block. Any other method is called on a thread that may block, unless it has
 * {@link RpcNonBlocking}. A handler that blocks an event loop for more than a second is
 * logged once, with the code location.
 * <ul>
 * <li>Items that a stream produces on an event loop are sent in batches, so a slow step
 * also delays the items before it. Move such work to another thread with
 * {@code subscribeOn}. Other calls on the connection are interleaved with the
 * stream.</li>
 * <li>A request larger than 1 MB would take too long to decode on an event loop, so it is
 * decoded on one of the {@code rpcnet-call} threads. A reactive or non-blocking handler
 * then runs on that thread, and must not block there either. Stream items are decoded on
 * the event loop, whatever their size.</li>
 * <li>A coroutine carries the Reactor context, and the corresponding thread-locals are
 * set on each thread that runs it.</li>
 * <li>With {@code rpcnet.server.handlers.open-entity-manager}, and by default in a
 * controller with {@code spring.jpa.open-in-view}, the primary
 * {@code EntityManagerFactory} has an open {@code EntityManager} while a blocking handler
 * runs and its result or error is serialized, so entities stay managed between
 * transactions. Reactive and non-blocking handlers, and the stages of a future, have
 * none.</li>
 * </ul>
 * <h2>Cancellation</h2>
 * <p>
 * {@code rpcnet.server.handlers.interrupt-on-cancel} determines whether the blocking
 * handler of a cancelled call is interrupted. The value for a method overrides that for
 * its contract, which overrides that for all handlers. For the {@code count} method of
 * {@code shop.Stock}, the environment variable is
 * {@code RPCNET_SERVER_HANDLERS_CONTRACTS_SHOPSTOCK_METHODS_COUNT_INTERRUPTONCANCEL}.
 * <ul>
 * <li>The property also applies to virtual threads, where an interrupt closes the socket
 * in use.</li>
 * <li>The property also applies to a custom {@code rpcHandlerScheduler}, whose tasks are
 * interrupted by disposing them. A custom scheduler that interrupts its threads on
 * shutdown also interrupts handlers that outlast the graceful shutdown.</li>
 * <li>If interrupts are enabled, a returned future is cancelled, unless the method is
 * {@code @Async} or another call waits for the same future. The running stage then
 * finishes, but its result or failure is discarded, and later stages do not run. This is
 * the only effect of the property on a non-blocking handler.</li>
 * <li>A future that is not cancelled counts for the concurrency limits and the drain
 * until it completes.</li>
 * <li>A one-way call that has arrived is not cancelled by a lost connection.</li>
 * <li>If a handler fails after cancellation, a warning is logged, unless the exception
 * only reports the interrupt or the cancellation.</li>
 * </ul>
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
