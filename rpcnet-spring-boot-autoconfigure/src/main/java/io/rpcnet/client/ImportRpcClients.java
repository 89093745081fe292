package io.rpcnet.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Import;

/**
 * Creates a typed client bean for each named contract.
 * <p>
 * Where a local bean implements the contract too, plain injection chooses the local bean,
 * and {@link RpcClient} the client. {@code rpcnet.client.contracts} has the settings of
 * single contracts.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Import(RpcClientRegistrar.class)
public @interface ImportRpcClients {

	/**
	 * Return the interfaces of the contracts. They need no {@code @RpcContract}.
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
