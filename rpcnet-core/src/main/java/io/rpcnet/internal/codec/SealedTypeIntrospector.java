package io.rpcnet.internal.codec;

import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.PotentialCreator;

/**
 * Makes Jackson treat {@link SealedTypes sealed types} as if they had
 * {@code @JsonTypeInfo}, and use the {@link FullestConstructor fullest constructor}.
 */
final class SealedTypeIntrospector extends JacksonAnnotationIntrospector {

	private static final JsonTypeInfo.Value NAMED = JsonTypeInfo.Value.construct(JsonTypeInfo.Id.SIMPLE_NAME,
			JsonTypeInfo.As.PROPERTY, SealedTypes.PROPERTY, null, false, true);

	@Override
	public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
		JsonTypeInfo.Value declared = super.findPolymorphicTypeInfo(config, annotated);
		return (declared == null && annotated instanceof AnnotatedClass type && SealedTypes.isNamed(type.getRawType()))
				? NAMED : declared;
	}

	@Override
	public @Nullable String findImplicitPropertyName(MapperConfig<?> config, AnnotatedMember member) {
		String name = super.findImplicitPropertyName(config, member);
		return (name != null && member instanceof AnnotatedParameter parameter)
				? FieldNames.ofParameter(parameter, name) : name;
	}

	@Override
	public @Nullable PotentialCreator findPreferredCreator(MapperConfig<?> config, AnnotatedClass type,
			List<PotentialCreator> constructors, List<PotentialCreator> factories, Optional<PotentialCreator> empty) {
		return FullestConstructor.find(config, constructors, empty.isPresent());
	}

}
