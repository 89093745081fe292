package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Specifies the permissions that a caller must have to call a service method. Without
 * arguments, it accepts every authenticated caller.
 * <p>
 * The caller's permissions come from its token or, if it has no token, from its
 * certificate. They are checked before the payload is read, and for a stream only when it
 * starts.
 * <p>
 * Only one rule applies to a method: the one with the lowest rank in this table.
 * <table border="1">
 * <caption>Precedence of rules</caption>
 * <tr>
 * <th>Rank</th>
 * <th>Place</th>
 * <th>Where the rule is declared</th>
 * </tr>
 * <tr>
 * <td>1</td>
 * <td>property of the method</td>
 * <td>{@code rpcnet.security.contracts."[name]".methods.pay.permissions}</td>
 * </tr>
 * <tr>
 * <td>2</td>
 * <td>method of the class</td>
 * <td>On the method in the {@code @RpcService} class</td>
 * </tr>
 * <tr>
 * <td>2</td>
 * <td>method of the base class</td>
 * <td>On the method in a superclass of the service</td>
 * </tr>
 * <tr>
 * <td>2</td>
 * <td>method of the contract</td>
 * <td>On the method in the contract interface</td>
 * </tr>
 * <tr>
 * <td>2</td>
 * <td>method of the parent</td>
 * <td>On the method in an interface that the contract extends</td>
 * </tr>
 * <tr>
 * <td>2</td>
 * <td>method of the other interface</td>
 * <td>On the same method in an interface of the service that is not a contract</td>
 * </tr>
 * <tr>
 * <td>3</td>
 * <td>property of the contract</td>
 * <td>{@code rpcnet.security.contracts."[name]".permissions}</td>
 * </tr>
 * <tr>
 * <td>4</td>
 * <td>class</td>
 * <td>On the {@code @RpcService} class</td>
 * </tr>
 * <tr>
 * <td>4</td>
 * <td>base class</td>
 * <td>On a superclass of the service</td>
 * </tr>
 * <tr>
 * <td>5</td>
 * <td>contract</td>
 * <td>On the contract interface</td>
 * </tr>
 * <tr>
 * <td>6</td>
 * <td>parent of the contract</td>
 * <td>On an interface that the contract extends</td>
 * </tr>
 * <tr>
 * <td>7</td>
 * <td>&#64;Bean method</td>
 * <td>On the {@code @Bean} method that creates the service</td>
 * </tr>
 * <tr>
 * <td>7</td>
 * <td>other interface</td>
 * <td>On an interface of the service that is not a contract</td>
 * </tr>
 * </table>
 * <p>
 * Within ranks 2 and 4, an annotation in the service class overrides an inherited one. An
 * annotation of rank 7 is never overridden silently by another annotation of ranks 4 to
 * 7. For example, if the {@code @Bean} method requires {@code admin} and the contract
 * requires {@code staff}, the application fails to start. Remove one of the two
 * annotations, or set the property of rank 3.
 * <p>
 * A property of rank 1 also restricts the renamed overloads of its method that have no
 * rule of rank 1 or 2. Their callers must satisfy both that property and the rule that
 * would otherwise apply.
 * <p>
 * If a class implements two contracts, or two versions of a contract, an annotation in
 * one contract does not apply to the other. The application fails to start if a method
 * has a rule in only one of them, unless the default rule denies all calls.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface RequiresPermission {

	/**
	 * Return the required permissions. The caller must have all of them.
	 * @return the permission names as they appear in tokens, such as {@code
	 * compute:execute}
	 */
	String[] value() default {};

	/**
	 * Return alternative permissions. The caller must have at least one of them.
	 * @return the permission names as they appear in tokens
	 */
	String[] anyOf() default {};

}
