package io.rpcnet.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Import;

/**
 * Creates a typed client bean for each specified contract.
 * <p>
 * If a local bean also implements the contract, injection by type selects the local bean,
 * and {@link RpcClient} selects the client. Injected collections then contain only the
 * local beans. Configure individual contracts under {@code rpcnet.client.contracts}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Import(RpcClientRegistrar.class)
public @interface ImportRpcClients {

	/**
	 * Return the contract interfaces. They do not need to be annotated with
	 * {@code @RpcContract}.
	 * @return the interfaces
	 */
	Class<?>[] types() default {};

	/**
	 * Return the packages to scan for interfaces with {@code @RpcContract}, including
	 * subpackages. If neither types nor packages are set, the package of the annotated
	 * class is scanned.
	 * @return the packages
	 */
	String[] basePackages() default {};

}
