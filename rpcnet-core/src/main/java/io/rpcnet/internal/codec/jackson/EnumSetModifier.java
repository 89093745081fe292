package io.rpcnet.internal.codec.jackson;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.NullValueProvider;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.impl.NullsConstantProvider;
import tools.jackson.databind.deser.jdk.CollectionDeserializer;
import tools.jackson.databind.deser.jdk.EnumSetDeserializer;
import tools.jackson.databind.deser.jdk.MapEntryDeserializer;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Skips unknown constants in sets of enums. Jackson reads them as null, which most sets
 * reject. Also installs {@link UnknownConstants}, which reports them.
 */
final class EnumSetModifier extends ValueDeserializerModifier {

	private final transient Map<JavaType, UnknownConstants> enums = new ConcurrentHashMap<>();

	@Override
	public ValueDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		// A deserializer of the application may return null on purpose
		return Libraries.contain(deserializer.getClass()) ? unknownConstants(config, type).watch(deserializer)
				: deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyMapDeserializer(DeserializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return watchKeys(config, type.getKeyType(), deserializer);
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		return (deserializer instanceof MapEntryDeserializer)
				? watchKeys(config, description.getType().containedTypeOrUnknown(0), deserializer) : deserializer;
	}

	private ValueDeserializer<?> watchKeys(DeserializationConfig config, JavaType key, ValueDeserializer<?> map) {
		return (key.isEnumType() && key.getValueHandler() == null && readsNamesAsKeys(map))
				? unknownConstants(config, key).watchKeys(map) : map;
	}

	private static boolean readsNamesAsKeys(ValueDeserializer<?> map) {
		if (Libraries.contain(map.getClass()) && map instanceof ContainerDeserializerBase<?> container) {
			ValueInstantiator creators = container.getValueInstantiator();
			return creators == null || !(creators.canCreateFromObjectWith() || creators.canCreateUsingDelegate());
		}
		return false;
	}

	private UnknownConstants unknownConstants(DeserializationConfig config, JavaType type) {
		return this.enums.computeIfAbsent(type, (key) -> new UnknownConstants(config, key));
	}

	@Override
	public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!type.getContentType().isEnumType() || !Set.class.isAssignableFrom(type.getRawClass())) {
			return deserializer;
		}
		if (deserializer instanceof EnumSetDeserializer constants) {
			return new Constants(constants);
		}
		return (deserializer.getClass() == CollectionDeserializer.class)
				? new Elements((CollectionDeserializer) deserializer) : deserializer;
	}

	// An annotation of the application may define how null is handled
	private static NullValueProvider skipping(NullValueProvider nulls, ValueDeserializer<?> element) {
		return (nulls == element) ? NullsConstantProvider.skipper() : nulls;
	}

	private static final class Constants extends EnumSetDeserializer {

		private Constants(EnumSetDeserializer base) {
			super(base, null, null, null);
		}

		@Override
		protected EnumSetDeserializer withResolved(ValueDeserializer<?> element, NullValueProvider nulls,
				@Nullable Boolean unwrapSingle) {
			return super.withResolved(element, skipping(nulls, element), unwrapSingle);
		}

	}

	private static final class Elements extends CollectionDeserializer {

		private Elements(CollectionDeserializer base) {
			super(base);
		}

		@Override
		protected CollectionDeserializer withResolved(@Nullable ValueDeserializer<?> delegate,
				ValueDeserializer<?> element, @Nullable TypeDeserializer elementType, NullValueProvider nulls,
				@Nullable Boolean unwrapSingle) {
			return super.withResolved(delegate, element, elementType, skipping(nulls, element), unwrapSingle);
		}

	}

}
