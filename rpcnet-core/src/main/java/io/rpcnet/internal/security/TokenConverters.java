package io.rpcnet.internal.security;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.util.Assert;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * Finds the application's converter, which reads the caller and its authorities from a
 * verified token.
 */
public final class TokenConverters {

	private static final ResolvableType BLOCKING = ResolvableType
		.forType(new ParameterizedTypeReference<Converter<Jwt, ? extends AbstractAuthenticationToken>>() {
		});

	private static final ResolvableType REACTIVE = ResolvableType.forType(
			new ParameterizedTypeReference<Converter<Jwt, ? extends Mono<? extends AbstractAuthenticationToken>>>() {
			});

	private TokenConverters() {
	}

	/**
	 * Find the converter, or return null when the properties decide.
	 */
	public static @Nullable Function<Jwt, Mono<AbstractAuthenticationToken>> find(ApplicationBeans beans,
			HttpTokens http) {
		Class<?> standard = ResourceServerLibrary.converterType(http);
		Object found = (standard != null) ? beans.find(ResolvableType.forClass(standard)) : null;
		if (found == null && !http.securedByBoot()) {
			for (ResolvableType type : http.inOrder(BLOCKING, REACTIVE)) {
				found = (found != null) ? found : beans.find(type);
			}
		}
		return (found instanceof Converter<?, ?> converter) ? (token) -> convert(converter, token) : null;
	}

	/** Return whether the application has a converter bean of any type. */
	public static boolean areDeclared(ApplicationBeans beans) {
		return beans.declares(BLOCKING) || beans.declares(REACTIVE);
	}

	/**
	 * Describe the application's converter beans for a message, without creating them.
	 */
	public static String describe(ListableBeanFactory beans) {
		String names = Stream.of(BLOCKING, REACTIVE)
			.flatMap((type) -> OwnBeans.declaredNames(beans.getBeanNamesForType(type, true, false)).stream())
			.map((name) -> "'%s' (%s)".formatted(name,
					Objects.requireNonNullElse(beans.getType(name, false), Converter.class).getName()))
			.collect(Collectors.joining(" or "));
		return names.isEmpty() ? "the JWT converter of the filter chain" : "the JWT converter " + names;
	}

	@SuppressWarnings("unchecked")
	private static Mono<AbstractAuthenticationToken> convert(Converter<?, ?> converter, Jwt token) {
		Object converted = ((Converter<Jwt, ?>) converter).convert(token);
		Assert.state(converted != null, "The application's token converter returned null");
		return (converted instanceof Mono<?> later) ? later.cast(AbstractAuthenticationToken.class)
				: Mono.just((AbstractAuthenticationToken) converted);
	}

}
