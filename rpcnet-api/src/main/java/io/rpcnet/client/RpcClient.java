package io.rpcnet.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.beans.factory.annotation.Value;

/**
 * Injects the typed client for a contract, which needs no {@code @ImportRpcClients}. It
 * does so even if a local bean implements the contract. Plain injection would choose the
 * local bean.
 *
 * <pre class="code">
 * Director(&#64;RpcClient(tags = "zone=eu-west-1a") WordCount words) {
 * </pre>
 *
 * Place the annotation on a parameter of a constructor, of a {@code @Bean} method or of
 * an {@code @Autowired} method; on a field or a setter, which then needs no
 * {@code @Autowired}; or on a custom annotation. It injects a single client, not a list
 * of them. {@code ObjectProvider} and {@code @Lazy} are also supported.
 * <p>
 * It also works on a record component, except with ahead-of-time (AOT) processing, where
 * Spring treats it as an annotation on the record's field. In that case, declare the
 * constructor explicitly and annotate its parameter.
 * <p>
 * If a test replaces the client bean of the contract, for example with
 * {@code @MockitoBean} or {@code @MockitoSpyBean}, the replacement is injected, whatever
 * the tags.
 * <p>
 * Proxy-based annotations of the contract, such as {@code @Cacheable},
 * {@code @Retryable}, {@code @Validated} and {@code @Observed}, work on every injected
 * client. The annotations have no effect on {@link RpcBroadcast} calls, or on a client
 * from {@link RpcClientFactory} unless a {@code @Bean} method returns it. Spring retries
 * neither futures nor suspend functions.
 * <p>
 * A call skips {@code @Cacheable}, and its {@code @CachePut} evicts the key, if the
 * client relays tokens or sends {@code RpcCallLocal} values, if the call has tags, or if
 * its default key contains an {@code RpcContext}. {@code @CacheEvict} always applies. The
 * result of an {@link RpcFallback} is never cached, nor are those of concurrent calls to
 * the same method. The annotations of JCache follow the same rules, except that a method
 * with a fallback never stores a future, and its {@code @CachePut} always evicts.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.PARAMETER, ElementType.FIELD, ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Value("#{@rpcInjectedClient.client()}")
public @interface RpcClient {

	/**
	 * Return the tags that a called node must have, as {@code name=value}. They override
	 * the tags set under {@code rpcnet.client.contracts}, and an individual call can
	 * override them. Placeholders, as in <code>zone=${rpcnet.node.zone}</code>, are
	 * resolved.
	 * @return the tags; none by default
	 */
	String[] tags() default {};

}
