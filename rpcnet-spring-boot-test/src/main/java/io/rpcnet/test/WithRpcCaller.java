package io.rpcnet.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Specifies the authenticated caller for all RPC calls in a test that uses
 * {@link AutoConfigureRpcTest}. An annotation on a test method overrides an annotation on
 * the class. Tests with different callers share one application context, and therefore
 * must not run in parallel.
 *
 * @since 0.1.0
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface WithRpcCaller {

	/**
	 * Return the name of the caller.
	 * @return the name, which is also the name of the caller's {@code Principal}
	 */
	String name() default "test";

	/**
	 * Return the permissions of the caller, which access rules check. Without
	 * {@link #claims() claims}, they are also its Spring Security authorities, like those
	 * of a certificate. With claims, they are the scopes of its token, so that
	 * {@code read} gives the authority {@code SCOPE_read}.
	 * @return the permissions; none by default, so the caller can call only methods that
	 * require no permission
	 */
	String[] permissions() default {};

	/**
	 * Return the claims of the caller's token, as a JSON object that may use single
	 * quotes, such as <code>{'tenant': 'acme', 'groups': ['sales']}</code>. The claim
	 * {@code sub} defaults to the {@link #name() name}, and the scopes to the
	 * {@link #permissions() permissions}. For a token without further claims, write
	 * <code>{}</code>.
	 * <p>
	 * The caller then has a {@code Jwt}, which is not decoded or validated, and the same
	 * {@code Authentication} as in production: the application's JWT converter bean, or
	 * else the properties under {@code spring.security.oauth2.resourceserver.jwt},
	 * determine its name and authorities. Access rules still check only
	 * {@link #permissions()}.
	 * @return the claims; empty by default, for a caller without a token
	 */
	String claims() default "";

}
