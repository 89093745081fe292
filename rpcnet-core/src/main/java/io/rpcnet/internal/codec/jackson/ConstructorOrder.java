package io.rpcnet.internal.codec.jackson;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ConcurrentReferenceHashMap.ReferenceType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.contract.Supertypes;

/**
 * Keeps Jackson's order of properties for a class that is read through its no-argument
 * constructor, although Jackson would use another one. The parameters of that constructor
 * come first. The order defines the elements of a class that is sent as an array, and the
 * order in which setters run.
 */
final class ConstructorOrder {

	/** By the classes and mix-ins whose annotations determine the order. */
	private static final Map<List<Class<?>>, List<String>> orders = new ConcurrentReferenceHashMap<>(16,
			ReferenceType.WEAK);

	private ConstructorOrder() {
	}

	/**
	 * Return the properties up to the last parameter of Jackson's constructor, or null if
	 * the configuration gives that order anyway.
	 */
	static String @Nullable [] find(MapperConfig<?> config, AnnotatedClass type) {
		if (config.getConstructorDetector().allowImplicitWithDefaultConstructor()
				|| !config.isEnabled(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
				|| type.getDefaultConstructor() == null || type.getConstructors().isEmpty()
				|| KotlinDetector.isKotlinType(type.getRawType())) {
			return null;
		}
		// Jackson asks about ten times for each class
		List<Class<?>> sources = Supertypes.withMixIns(type.getRawType(), config::findMixInClassFor).toList();
		List<String> order = orders.computeIfAbsent(sources, (key) -> upToLastParameter(type));
		return order.isEmpty() ? null : order.toArray(String[]::new);
	}

	private static List<String> upToLastParameter(AnnotatedClass type) {
		List<BeanPropertyDefinition> properties = Unrestricted.CONFIG.classIntrospectorInstance()
			.introspectForDeserialization(type.getType(), type)
			.findProperties();
		int end = properties.size();
		while (end > 0 && !properties.get(end - 1).hasConstructorParameter()) {
			end--;
		}
		return properties.stream().limit(end).map(BeanPropertyDefinition::getName).toList();
	}

	/** Jackson's own choice of constructors. Most applications never need it. */
	private static final class Unrestricted {

		private static final MapperConfig<?> CONFIG = JsonMapper.builder()
			.annotationIntrospector(new SealedTypeIntrospector())
			.accessorNaming(new FieldNames())
			.build()
			.deserializationConfig();

	}

}
