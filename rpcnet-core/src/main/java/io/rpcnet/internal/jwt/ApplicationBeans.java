package io.rpcnet.internal.jwt;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.ResolvableType;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.settings.OptionalBeans;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * Inspects how the application has configured Spring Security. Its search skips beans
 * that Boot creates from properties: RPC reads these properties itself, so that they also
 * work without a web server.
 *
 * @param beans all beans
 */
public record ApplicationBeans(ConfigurableListableBeanFactory beans) {

	/** The type of an introspector for servlet applications. */
	public static final String INTROSPECTOR = "org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector";

	/** The type of an introspector for reactive applications. */
	public static final String REACTIVE_INTROSPECTOR = "org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenIntrospector";

	private static final List<String> VERIFIERS = List.of("org.springframework.security.oauth2.jwt.JwtDecoder",
			"org.springframework.security.oauth2.jwt.ReactiveJwtDecoder", INTROSPECTOR, REACTIVE_INTROSPECTOR);

	private static final String BOOT = "org.springframework.boot.";

	private static final String OAUTH2 = "security.oauth2.";

	/**
	 * Find a bean.
	 * @param type its type
	 * @return the bean, or null when the application has declared none for general use
	 */
	public @Nullable Object find(ResolvableType type) {
		List<String> names = OwnBeans.find(this.beans, declared(type));
		if (names.isEmpty()) {
			return null;
		}
		Object unique = (names.size() == 1) ? this.beans.getBean(names.get(0))
				: this.beans.getBeanProvider(type).getIfUnique();
		if (unique == null) {
			throw new FailureAnalyzedException(
					"RPC calls need one %s, but the application has these beans: %s.".formatted(type, names),
					"Mark the bean for RPC calls with @Primary, or each other one with @Bean(defaultCandidate = false).");
		}
		return unique;
	}

	/** Return whether the application declares a bean, in this context or an ancestor. */
	public boolean declares(Class<?> type) {
		return declares(ResolvableType.forClass(type));
	}

	/** Return whether the application declares a bean of a generic type. */
	public boolean declares(ResolvableType type) {
		Function<ConfigurableListableBeanFactory, List<String>> search = declared(type);
		return !search.apply(OwnBeans.nearest(this.beans, search)).isEmpty();
	}

	private static Function<ConfigurableListableBeanFactory, List<String>> declared(ResolvableType type) {
		return (context) -> Arrays.stream(context.getBeanNamesForType(type))
			.filter(new ApplicationBeans(context)::isOfApplication)
			.toList();
	}

	private boolean isOfApplication(String name) {
		return !isDeclaredIn(BOOT, name) && isForGeneralUse(name);
	}

	/** Return whether the application has a filter chain, which may be that of Boot. */
	public boolean hasFilterChain() {
		return OptionalBeans.exist(this.beans, HttpTokens.CHAIN, HttpTokens.REACTIVE_CHAIN);
	}

	/**
	 * Return whether the application has an issuer of tokens, in its properties or as a
	 * decoder or introspector. Creates no bean.
	 */
	public boolean hasIssuer(JwtProperties properties) {
		return properties.issuer() != null || OptionalBeans.findName(this.beans, VERIFIERS) != null;
	}

	/** Return whether there is an introspector for general use, perhaps that of Boot. */
	public boolean hasIntrospector() {
		ClassLoader classes = this.beans.getBeanClassLoader();
		return Stream.of(INTROSPECTOR, REACTIVE_INTROSPECTOR)
			.filter((type) -> ClassUtils.isPresent(type, classes))
			.flatMap((type) -> Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans,
					ClassUtils.resolveClassName(type, classes), true, false)))
			.anyMatch(this::isForGeneralUse);
	}

	/** Return how a servlet or reactive web application treats tokens. */
	public HttpTokens httpTokens(boolean reactive) {
		Class<?> decoder = reactive ? ReactiveJwtDecoder.class : JwtDecoder.class;
		String chain = reactive ? HttpTokens.REACTIVE_CHAIN : HttpTokens.CHAIN;
		return new HttpTokens(reactive, hasOfBoot(decoder.getName(), OAUTH2), hasOfBoot(chain, OAUTH2),
				hasFilterChain() && OptionalBeans.findName(this.beans, List.of(decoder.getName())) != null);
	}

	/**
	 * Return the decoders from which RPC calls get theirs.
	 * @param web whether this is a web application, whose HTTP requests may use the
	 * decoder of an ancestor context
	 */
	public TokenDecoders decoders(HttpTokens http, boolean web) {
		return new TokenDecoders(findDecoder(http, web), () -> decoderCustomizers(http.reactive()), http);
	}

	private @Nullable Object findDecoder(HttpTokens http, boolean web) {
		for (ResolvableType type : http.inOrder(ResolvableType.forClass(JwtDecoder.class),
				ResolvableType.forClass(ReactiveJwtDecoder.class))) {
			Object own = (web && !http.decodesBySettings()) ? findNearest(type) : find(type);
			// When the HTTP endpoints use Boot's decoder, a bean of the other type is not
			// meant for them
			if (own != null || http.decodesBySettings()) {
				return own;
			}
		}
		return null;
	}

	private @Nullable Object findNearest(ResolvableType type) {
		return new ApplicationBeans(OwnBeans.nearest(this.beans, declared(type))).find(type);
	}

	private DecoderCustomizers decoderCustomizers(boolean reactive) {
		OptionalMethod customize = reactive ? OptionalMethod.CUSTOMIZE_REACTIVE_DECODER
				: OptionalMethod.CUSTOMIZE_DECODER;
		Method method = customize.find(getClass().getClassLoader());
		return new DecoderCustomizers(method, (method != null)
				? this.beans.getBeanProvider(method.getDeclaringClass()).orderedStream().toList() : List.of());
	}

	// Follows Boot's conditions, which ignore beans that are only injected
	// by name or qualifier
	private boolean isForGeneralUse(String name) {
		BeanDefinition definition = definition(name);
		return definition == null || (definition.isAutowireCandidate()
				&& !(definition instanceof AbstractBeanDefinition details && !details.isDefaultCandidate()));
	}

	/**
	 * Return whether Boot has created a bean.
	 * @param type the class name of the bean; the class may be absent
	 * @param module the start of the package that declares the bean, below that of Boot
	 */
	private boolean hasOfBoot(String type, String module) {
		ClassLoader classes = this.beans.getBeanClassLoader();
		return ClassUtils.isPresent(type, classes)
				&& Arrays.stream(this.beans.getBeanNamesForType(ClassUtils.resolveClassName(type, classes)))
					.anyMatch((name) -> isDeclaredIn(BOOT + module, name));
	}

	/**
	 * Return the prefix of role names that the application has set. With an empty prefix,
	 * rules and expressions can ask for any authority as a role.
	 * @return the prefix, or null when the application has set none
	 */
	public @Nullable String rolePrefix() {
		Method method = OptionalMethod.ROLE_PREFIX.find(getClass().getClassLoader());
		Object defaults = (method != null) ? find(ResolvableType.forClass(method.getDeclaringClass())) : null;
		Object prefix = (method != null && defaults != null) ? ReflectionUtils.invokeMethod(method, defaults) : null;
		return (prefix != null) ? prefix.toString() : null;
	}

	private boolean isDeclaredIn(String packages, String name) {
		return definition(name) instanceof RootBeanDefinition merged && merged.getResolvedFactoryMethod() != null
				&& merged.getResolvedFactoryMethod().getDeclaringClass().getName().startsWith(packages);
	}

	private @Nullable BeanDefinition definition(String name) {
		return this.beans.containsBeanDefinition(name) ? this.beans.getMergedBeanDefinition(name) : null;
	}

}
