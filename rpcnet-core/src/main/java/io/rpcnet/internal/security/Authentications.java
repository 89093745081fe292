package io.rpcnet.internal.security;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.wire.BearerToken;

/**
 * Copies and inspects {@link Authentication} objects, whose class the application's
 * converter chooses.
 */
public final class Authentications {

	private static final Logger logger = LoggerFactory.getLogger(Authentications.class);

	private static final boolean tokensPresent = ClassUtils
		.isPresent("org.springframework.security.oauth2.core.OAuth2Token", Authentications.class.getClassLoader());

	private static final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

	private static final Map<Class<?>, UnaryOperator<Authentication>> copiers = new ConcurrentReferenceHashMap<>();

	private Authentications() {
	}

	/**
	 * Return the verified token that an authentication holds.
	 * @return the token, or null if it has none
	 */
	public static @Nullable BearerToken token(@Nullable Authentication user) {
		if (user == null || !tokensPresent) {
			return null;
		}
		// Spring Security's servlet filters erase the credentials of some classes
		Object token = (user.getCredentials() instanceof OAuth2Token) ? user.getCredentials() : user.getPrincipal();
		return (token instanceof OAuth2Token verified) ? BearerToken.of(verified.getTokenValue()) : null;
	}

	/**
	 * Return whether a user has the result of a token's introspection, and that binds the
	 * token to no key or certificate.
	 */
	public static boolean hasUnboundToken(@Nullable Principal principal, BearerToken token) {
		return principal instanceof Authentication user && Objects.equals(token, token(user))
				&& user.getPrincipal() instanceof OAuth2AuthenticatedPrincipal introspected
				&& introspected.getAttribute("cnf") == null;
	}

	/** Return whether a principal is a user whom the application has authenticated. */
	public static boolean isOfApplication(@Nullable Principal principal) {
		return principal instanceof Authentication user && trust.isAuthenticated(user)
				&& !(user instanceof CallerAuthentication);
	}

	/**
	 * Return a shallow copy of the same class. The objects that it refers to, such as its
	 * principal, are shared.
	 */
	static Authentication copy(Authentication original) {
		return (original instanceof CallerAuthentication own) ? own.copy()
				: copiers.computeIfAbsent(original.getClass(), (type) -> copier(original)).apply(original);
	}

	// An inherited builder would create the superclass
	private static UnaryOperator<Authentication> copier(Authentication sample) {
		UnaryOperator<Authentication> builder = (original) -> original.toBuilder().build();
		try {
			return isCopiedBy(builder, sample) ? builder : fieldCopier(sample);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.warn(
					"Calls with the same token share one {}, because it cannot be copied. Implement its "
							+ "toBuilder() method, or do not modify it: {}",
					sample.getClass().getName(), ex.toString());
			return UnaryOperator.identity();
		}
	}

	private static boolean isCopiedBy(UnaryOperator<Authentication> copier, Authentication sample) {
		try {
			Authentication copy = copier.apply(sample);
			return copy != sample && copy.getClass() == sample.getClass();
		}
		catch (RuntimeException ex) {
			// The default builder rejects some authentications
			return false;
		}
	}

	private static UnaryOperator<Authentication> fieldCopier(Authentication sample) {
		SpringObjenesis instances = new SpringObjenesis();
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(sample.getClass(), fields::add,
				(field) -> !Modifier.isStatic(field.getModifiers()));
		fields.forEach((field) -> field.setAccessible(true));
		UnaryOperator<Authentication> copier = (original) -> {
			Authentication copy = instances.newInstance(original.getClass());
			fields.forEach((field) -> ReflectionUtils.setField(field, copy, ReflectionUtils.getField(field, original)));
			return copy;
		};
		// A native image lists only the fields that have hints
		Assert.state(copier.apply(sample).getAuthorities() != null, "Its fields are not accessible");
		return copier;
	}

}
