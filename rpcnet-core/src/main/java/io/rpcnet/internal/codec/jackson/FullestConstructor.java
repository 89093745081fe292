package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.PotentialCreator;

import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds the constructor that takes all properties of a class, as the canonical one of a
 * record does. Jackson itself uses a constructor without annotations only if it is the
 * only one.
 */
final class FullestConstructor {

	private FullestConstructor() {
	}

	/**
	 * Find the constructor.
	 * @param constructors the constructors that have parameters
	 * @param empty whether there is also one without parameters. It is used instead if
	 * the fields can be set afterwards
	 * @return the public constructor with the most parameters, if each of them has the
	 * name of a field and no other constructor has as many; otherwise null
	 */
	static @Nullable PotentialCreator find(MapperConfig<?> config, List<PotentialCreator> constructors, boolean empty) {
		if (constructors.isEmpty() || (empty ? !hasFinalField(constructors.get(0)) : constructors.size() == 1)) {
			return null;
		}
		List<PotentialCreator> full = constructors.stream()
			.filter((constructor) -> Modifier.isPublic(constructor.creator().getMember().getModifiers()))
			.filter((constructor) -> isOfFields(constructor.introspectParamNames(config)))
			.sorted(Comparator.comparingInt(PotentialCreator::paramCount).reversed())
			.toList();
		boolean unique = !full.isEmpty() && (full.size() == 1 || full.get(0).paramCount() > full.get(1).paramCount());
		return (unique && (!empty || setsFinalField(full.get(0)))) ? full.get(0) : null;
	}

	// Takes much less time than finding the names of the parameters
	private static boolean hasFinalField(PotentialCreator constructor) {
		return Supertypes.classes(constructor.creator().getDeclaringClass())
			.flatMap((type) -> Stream.of(type.getDeclaredFields()))
			.anyMatch((field) -> FieldNames.isContent(field) && Modifier.isFinal(field.getModifiers()));
	}

	private static boolean isOfFields(PotentialCreator constructor) {
		return IntStream.range(0, constructor.paramCount()).allMatch((index) -> field(constructor, index) != null);
	}

	private static boolean setsFinalField(PotentialCreator constructor) {
		return IntStream.range(0, constructor.paramCount())
			.mapToObj((index) -> field(constructor, index))
			.anyMatch((field) -> field != null && Modifier.isFinal(field.getModifiers()));
	}

	private static @Nullable Field field(PotentialCreator constructor, int index) {
		String name = constructor.implicitNameSimple(index);
		Class<?> owner = constructor.creator().getDeclaringClass();
		Field field = (name != null) ? FieldNames.find(owner, name) : null;
		if (field == null && name != null && constructor.param(index).getRawType() == boolean.class) {
			field = FieldNames.find(owner, "is" + StringUtils.capitalize(name));
		}
		return (field != null && field.getType() == constructor.param(index).getRawType()) ? field : null;
	}

}
