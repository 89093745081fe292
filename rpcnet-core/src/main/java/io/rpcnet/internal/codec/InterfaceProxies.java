package io.rpcnet.internal.codec;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import io.rpcnet.internal.codec.jackson.Projections;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about interfaces whose values arrive as {@link Projections proxies}, and so lose
 * their class. That is harmless for a projection of Spring Data, but only {@code @Value}
 * distinguishes a projection from an interface that classes implement.
 */
record InterfaceProxies(ObjectMapper mapper) {

	// Applications configure one logger for all lost content
	private static final Logger logger = LoggerFactory.getLogger(LostContent.class);

	/**
	 * Check an interface whose abstract methods are all getters.
	 * @param payload the type of a payload, followed by those inside it
	 */
	void check(JavaType type, Collection<JavaType> payload, PayloadNames names) {
		JavaType root = payload.iterator().next();
		Class<?> raw = type.getRawClass();
		// MethodErrors reports the properties of errors
		if ((names.method() == null && type.equals(root))
				|| Stream.of(raw.getMethods()).anyMatch((method) -> method.isAnnotationPresent(Value.class))) {
			return;
		}
		try {
			DeserializationContext context = JacksonInternals.deserializationContext(this.mapper);
			if (context.findTypeDeserializer(type) == null
					&& Projections.createsProxies(context.findContextualValueDeserializer(type, null))
					&& (contains(root, type) || !isSelectedByProperties(type, payload))) {
				StartupWarning.LOST_PROPERTY.reportFor(raw.getName(), logger,
						"Values of {} arrive as proxies of this interface, not as the class that was sent: instanceof and equals "
								+ "are false, and the other fields and overriding methods of that class are lost. Use a record, a class "
								+ "or a sealed type instead, or add @JsonTypeInfo. For a Spring Data projection, add this warning to "
								+ "'rpcnet.warnings.ignore'",
						raw.getName());
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// Cannot be read at all, which is reported at startup
		}
	}

	/** Return whether each property with a type selects the classes of its values. */
	private boolean isSelectedByProperties(JavaType type, Collection<JavaType> payload) {
		List<BeanPropertyDefinition> properties = payload.stream()
			.filter((owner) -> !owner.isPrimitive() && !owner.isArrayType() && !Libraries.contain(owner.getRawClass()))
			.map((owner) -> TypeInspector.describe(this.mapper.deserializationConfig(), owner))
			.flatMap((owner) -> TypeInspector.properties(owner).stream())
			.filter((property) -> contains(property.getPrimaryType(), type))
			.toList();
		return !properties.isEmpty() && properties.stream().allMatch((property) -> selectsClass(property, type));
	}

	private boolean selectsClass(BeanPropertyDefinition property, JavaType type) {
		DeserializationConfig config = this.mapper.deserializationConfig();
		AnnotationIntrospector annotations = config.getAnnotationIntrospector();
		AnnotatedMember member = property.getPrimaryMember();
		return annotations.findPolymorphicTypeInfo(config, member) != null
				|| annotations.findDeserializer(config, member) != null
				|| annotations.findContentDeserializer(config, member) != null
				|| annotations.findDeserializationConverter(config, member) != null
				|| annotations.findDeserializationContentConverter(config, member) != null
				|| !contains(annotations.refineDeserializationType(config, member, property.getPrimaryType()), type);
	}

	private static boolean contains(JavaType declared, JavaType type) {
		return declared.equals(type) || ((declared.getContentType() != null) ? contains(declared.getContentType(), type)
				: declared.getBindings().getTypeParameters().stream().anyMatch((each) -> contains(each, type)));
	}

}
