package io.rpcnet.internal.codec.jackson;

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
import java.util.function.BiFunction;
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
 * it by hash code, or sort it. A declared sorted type keeps that order only if its
 * content is {@link ComparatorMarks marked}, or has no natural order.
 */
public final class OrderedCollections extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Function<@Nullable Comparator<Object>, SortedSet<Object>>> SORTED_SETS = Map
		.of(TreeSet.class, TreeSet::new, ConcurrentSkipListSet.class, ConcurrentSkipListSet::new);

	private static final Map<Class<?>, Function<@Nullable Comparator<Object>, SortedMap<Object, Object>>> SORTED_MAPS = Map
		.of(TreeMap.class, TreeMap::new, ConcurrentSkipListMap.class, ConcurrentSkipListMap::new);

	private final ComparatorMarks marks;

	private OrderedCollections(ComparatorMarks marks) {
		this.marks = marks;
	}

	static void addTo(SetupContext context) {
		context.addAbstractTypeResolver(new Linked());
		ComparatorMarks marks = new ComparatorMarks();
		context.addSerializerModifier(marks);
		context.addDeserializerModifier(new OrderedCollections(marks));
	}

	@Override
	public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!isStandard(deserializer)) {
			return deserializer;
		}
		JavaType element = type.getContentType();
		// The factory's cache ignores what annotations have attached to the content type
		JavaType linked = config.getTypeFactory()
			.constructCollectionType(element.isEnumType() ? LinkedHashSet.class : ArrayList.class, element)
			.withContentType(element);
		var sorted = SORTED_SETS.get(type.getRawClass());
		if (sorted != null) {
			return new Deserializer(deserializer, linked, new Sorting(type,
					(read, order) -> sortedSet((Collection<?>) read, sorted.apply(order)), this.marks));
		}
		return (type.hasRawClass(EnumSet.class) && description.getBeanClass() == Set.class)
				? new Deserializer(deserializer, linked, converting((read) -> enumSet((Set<?>) read, element)))
				: deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyMapDeserializer(DeserializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!isStandard(deserializer)) {
			return deserializer;
		}
		JavaType key = type.getKeyType();
		JavaType linked = config.getTypeFactory()
			.constructMapType(LinkedHashMap.class, key, type.getContentType())
			.withKeyType(key)
			.withContentType(type.getContentType());
		var sorted = SORTED_MAPS.get(type.getRawClass());
		if (sorted != null) {
			return new Deserializer(deserializer, linked,
					new Sorting(type, (read, order) -> sortedMap((Map<?, ?>) read, sorted.apply(order)), this.marks));
		}
		return (type.hasRawClass(EnumMap.class) && description.getBeanClass() == Map.class)
				? new Deserializer(deserializer, linked, converting((read) -> enumMap(known(read), key)))
				: deserializer;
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

	private static Reading converting(UnaryOperator<Object> converter) {
		return (deserializer, parser, context) -> {
			Object read = deserializer.readLinked(parser, context);
			return (read != null) ? converter.apply(read) : null;
		};
	}

	private static Object sortedSet(Collection<?> elements, SortedSet<Object> set) {
		set.addAll(elements);
		return set;
	}

	private static Object sortedMap(Map<?, ?> entries, SortedMap<Object, Object> map) {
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

	private interface Reading {

		@Nullable Object read(Deserializer deserializer, JsonParser parser, DeserializationContext context);

	}

	/**
	 * Reads a declared sorted type.
	 *
	 * @param type the set or map to create
	 * @param factory creates it from the content and a comparator
	 * @param marks logs the warnings
	 */
	private record Sorting(JavaType type, BiFunction<Object, @Nullable Comparator<Object>, Object> factory,
			ComparatorMarks marks) implements Reading {

		@Override
		public @Nullable Object read(Deserializer deserializer, JsonParser parser, DeserializationContext context) {
			boolean marked = ComparatorMarks.isMarked(parser);
			// A collection without a setter is filled, and keeps its comparator
			boolean buffered = ComparatorMarks.isBuffered(parser, context)
					&& !GetterOnlyCollections.fills(deserializer.property);
			if (!marked && !buffered && isSortedByJackson()) {
				return deserializer.getDelegatee().deserialize(parser, context);
			}
			Object read = deserializer.readLinked(parser, context);
			if (read == null) {
				return null;
			}
			Collection<?> keys = (read instanceof Collection<?> elements) ? elements : known(read).keySet();
			if (buffered) {
				this.marks.warnOfBuffering(keys, this.type, deserializer.property);
			}
			boolean natural = !marked && ArrivalOrder.areComparable(keys);
			return this.factory.apply(read, natural ? null : ArrivalOrder.of(keys));
		}

		// Jackson fails on keys that are not comparable, and on unknown enum constants
		private boolean isSortedByJackson() {
			JavaType key = this.type.isMapLikeType() ? this.type.getKeyType() : this.type.getContentType();
			return key.isConcrete() && key.isTypeOrSubTypeOf(Comparable.class) && !key.isEnumType();
		}

	}

	/**
	 * Reads the content into a collection that keeps its order, and converts that.
	 * Jackson's deserializer still provides empty values and handles {@code @JsonMerge}.
	 */
	public static final class Deserializer extends DelegatingDeserializer {

		private final JavaType linked;

		private final Reading reading;

		private final @Nullable ValueDeserializer<Object> reader;

		private final @Nullable BeanProperty property;

		private Deserializer(ValueDeserializer<?> standard, JavaType linked, Reading reading) {
			this(standard, linked, reading, null, null);
		}

		private Deserializer(ValueDeserializer<?> standard, JavaType linked, Reading reading,
				@Nullable ValueDeserializer<Object> reader, @Nullable BeanProperty property) {
			super(standard);
			this.linked = linked;
			this.reading = reading;
			this.reader = reader;
			this.property = property;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Deserializer(standard, this.linked, this.reading, this.reader, this.property);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> standard = this._delegatee.createContextual(context, property);
			// A property that names the class to create asks for the order of that class
			JsonDeserialize named = (property != null) ? property.getAnnotation(JsonDeserialize.class) : null;
			if (named != null && (named.as() == handledType() || named.contentAs() == handledType())) {
				return standard;
			}
			return new Deserializer(standard, this.linked, this.reading,
					context.findContextualValueDeserializer(this.linked, property), property);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			return this.reading.read(this, parser, context);
		}

		private @Nullable Object readLinked(JsonParser parser, DeserializationContext context) {
			return (this.reader != null) ? this.reader.deserialize(parser, context)
					: context.readValue(parser, this.linked);
		}

	}

}
