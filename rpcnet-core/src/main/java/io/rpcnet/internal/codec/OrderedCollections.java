package io.rpcnet.internal.codec;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.AbstractTypeResolver;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule.SetupContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Makes sets and maps keep the order in which their content arrives. Jackson would order
 * it by hash code, or sort it.
 */
final class OrderedCollections extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Function<@Nullable Comparator<Object>, SortedSet<Object>>> SORTED_SETS = Map
		.of(TreeSet.class, TreeSet::new, ConcurrentSkipListSet.class, ConcurrentSkipListSet::new);

	private static final Map<Class<?>, Function<@Nullable Comparator<Object>, SortedMap<Object, Object>>> SORTED_MAPS = Map
		.of(TreeMap.class, TreeMap::new, ConcurrentSkipListMap.class, ConcurrentSkipListMap::new);

	private OrderedCollections() {
	}

	static void addTo(SetupContext context) {
		context.addAbstractTypeResolver(new Linked());
		context.addDeserializerModifier(new OrderedCollections());
	}

	@Override
	public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!isStandard(deserializer)) {
			return deserializer;
		}
		JavaType element = type.getContentType();
		JavaType linked = config.getTypeFactory()
			.constructCollectionType(element.isEnumType() ? LinkedHashSet.class : ArrayList.class, element);
		var sorted = SORTED_SETS.get(type.getRawClass());
		if (sorted != null) {
			return new Deserializer(deserializer, linked, (read) -> sortedSet((Collection<?>) read, sorted), null);
		}
		return (type.hasRawClass(EnumSet.class) && description.getBeanClass() == Set.class)
				? new Deserializer(deserializer, linked, (read) -> enumSet((Set<?>) read, element), null)
				: deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyMapDeserializer(DeserializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!isStandard(deserializer)) {
			return deserializer;
		}
		JavaType key = type.getKeyType();
		JavaType linked = config.getTypeFactory().constructMapType(LinkedHashMap.class, key, type.getContentType());
		var sorted = SORTED_MAPS.get(type.getRawClass());
		if (sorted != null) {
			return new Deserializer(deserializer, linked, (read) -> sortedMap(known(read), sorted), null);
		}
		return (type.hasRawClass(EnumMap.class) && description.getBeanClass() == Map.class)
				? new Deserializer(deserializer, linked, (read) -> enumMap(known(read), key), null) : deserializer;
	}

	// EnumSetModifier extends Jackson's deserializers
	private static boolean isStandard(ValueDeserializer<?> deserializer) {
		return Libraries.contain(deserializer.getClass())
				|| deserializer.getClass().getEnclosingClass() == EnumSetModifier.class;
	}

	// An unknown enum constant is read as null
	private static Map<?, ?> known(Object read) {
		Map<?, ?> entries = (Map<?, ?>) read;
		entries.remove(null);
		return entries;
	}

	private static Object sortedSet(Collection<?> elements,
			Function<@Nullable Comparator<Object>, SortedSet<Object>> factory) {
		SortedSet<Object> set = factory.apply(ArrivalOrder.of(elements));
		set.addAll(elements);
		return set;
	}

	private static Object sortedMap(Map<?, ?> entries,
			Function<@Nullable Comparator<Object>, SortedMap<Object, Object>> factory) {
		SortedMap<Object, Object> map = factory.apply(ArrivalOrder.of(entries.keySet()));
		map.putAll(entries);
		return map;
	}

	// Preferred where it has the same order: EnumSet.copyOf rejects any other empty set
	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Object enumSet(Set<?> constants, JavaType type) {
		if (!ArrivalOrder.isNatural(constants)) {
			return constants;
		}
		Set<Object> set = EnumSet.noneOf((Class) type.getRawClass());
		set.addAll(constants);
		return set;
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Object enumMap(Map<?, ?> entries, JavaType type) {
		if (!ArrivalOrder.isNatural(entries.keySet())) {
			return entries;
		}
		Map<Object, Object> map = new EnumMap(type.getRawClass());
		map.putAll(entries);
		return map;
	}

	/**
	 * Replaces the collections that order by hash code by their linked subclasses.
	 */
	private static final class Linked extends AbstractTypeResolver {

		private static final Map<Class<?>, Class<?>> CLASSES = Map.of(Set.class, LinkedHashSet.class, AbstractSet.class,
				LinkedHashSet.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

		@Override
		public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
			Class<?> linked = CLASSES.get(type.getRawClass());
			return (linked != null && !becomesEnumSet(type))
					? config.getTypeFactory().constructSpecializedType(type, linked, true) : null;
		}

		private static boolean becomesEnumSet(JavaType type) {
			return type.hasRawClass(Set.class) && type.getContentType().isEnumType()
					&& type.getContentType().getValueHandler() == null;
		}

	}

	/**
	 * Reads the content into a collection that keeps its order, and converts that.
	 * Jackson's deserializer still provides empty values and handles {@code @JsonMerge}.
	 */
	static final class Deserializer extends DelegatingDeserializer {

		private final JavaType linked;

		private final UnaryOperator<Object> converter;

		private final @Nullable ValueDeserializer<Object> reader;

		private Deserializer(ValueDeserializer<?> standard, JavaType linked, UnaryOperator<Object> converter,
				@Nullable ValueDeserializer<Object> reader) {
			super(standard);
			this.linked = linked;
			this.converter = converter;
			this.reader = reader;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Deserializer(standard, this.linked, this.converter, this.reader);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> standard = this._delegatee.createContextual(context, property);
			// A property that names the class to create asks for the order of that class
			JsonDeserialize named = (property != null) ? property.getAnnotation(JsonDeserialize.class) : null;
			if (named != null && (named.as() == handledType() || named.contentAs() == handledType())) {
				return standard;
			}
			return new Deserializer(standard, this.linked, this.converter,
					context.findContextualValueDeserializer(this.linked, property));
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			Object read = (this.reader != null) ? this.reader.deserialize(parser, context)
					: context.readValue(parser, this.linked);
			return (read != null) ? this.converter.apply(read) : null;
		}

	}

}
