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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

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

import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Makes sets and maps keep the order in which their content arrives. Jackson would order
 * it by hash code, or sort it. A declared sorted type keeps that order only if its
 * content is {@link ComparatorMarks marked}, or has no natural order.
 */
public final class OrderedCollections extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Set<Class<?>> SORTED = Set.of(TreeSet.class, ConcurrentSkipListSet.class, TreeMap.class,
			ConcurrentSkipListMap.class);

	void addTo(SetupContext context) {
		context.addAbstractTypeResolver(new Linked());
		context.addSerializerModifier(new ComparatorMarks());
		context.addDeserializerModifier(this);
	}

	@Override
	public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!Libraries.contain(deserializer.getClass()) || !sorts(type, description.getBeanClass())) {
			return deserializer;
		}
		JavaType element = type.getContentType();
		// The factory's cache ignores what annotations have attached to the content type
		JavaType linked = config.getTypeFactory()
			.constructCollectionType(element.isEnumType() ? LinkedHashSet.class : ArrayList.class, element)
			.withContentType(element);
		return new Deserializer(deserializer, type, linked, null);
	}

	@Override
	public ValueDeserializer<?> modifyMapDeserializer(DeserializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		if (!Libraries.contain(deserializer.getClass()) || !sorts(type, description.getBeanClass())) {
			return deserializer;
		}
		JavaType key = type.getKeyType();
		JavaType linked = config.getTypeFactory()
			.constructMapType(LinkedHashMap.class, key, type.getContentType())
			.withKeyType(key)
			.withContentType(type.getContentType());
		return new Deserializer(deserializer, type, linked, null);
	}

	/**
	 * Return whether Jackson sorts the content: by its keys, or as an undeclared
	 * collection of enums.
	 */
	private static boolean sorts(JavaType type, Class<?> declared) {
		return SORTED.contains(type.getRawClass()) || (type.hasRawClass(EnumSet.class) && declared == Set.class)
				|| (type.hasRawClass(EnumMap.class) && declared == Map.class);
	}

	/** Add the content of a map to another map, or of a collection to another one. */
	@SuppressWarnings("unchecked")
	static Object fill(Object target, Object content) {
		if (target instanceof Map<?, ?> map) {
			((Map<Object, Object>) map).putAll((Map<?, ?>) content);
		}
		else {
			((Collection<Object>) target).addAll((Collection<?>) content);
		}
		return target;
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
	public static final class Deserializer extends DelegatingDeserializer {

		private final JavaType type;

		private final JavaType linked;

		private final @Nullable ValueDeserializer<Object> reader;

		private Deserializer(ValueDeserializer<?> standard, JavaType type, JavaType linked,
				@Nullable ValueDeserializer<Object> reader) {
			super(standard);
			this.type = type;
			this.linked = linked;
			this.reader = reader;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Deserializer(standard, this.type, this.linked, this.reader);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> standard = this._delegatee.createContextual(context, property);
			// A property that names the class to create asks for the order of that class
			JsonDeserialize named = (property != null) ? property.getAnnotation(JsonDeserialize.class) : null;
			if (named != null && (named.as() == handledType() || named.contentAs() == handledType())) {
				return standard;
			}
			return new Deserializer(standard, this.type, this.linked,
					context.findContextualValueDeserializer(this.linked, property));
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			JavaType key = this.type.isMapLikeType() ? this.type.getKeyType() : this.type.getContentType();
			boolean marked = ComparatorMarks.isMarked(parser);
			// Jackson fails on keys that are not comparable, and sorts enums
			if (!marked && key.isConcrete() && key.isTypeOrSubTypeOf(Comparable.class) && !key.isEnumType()) {
				return this._delegatee.deserialize(parser, context);
			}
			Object read = (this.reader != null) ? this.reader.deserialize(parser, context)
					: context.readValue(parser, this.linked);
			if (read == null) {
				return null;
			}
			Collection<?> keys = (read instanceof Map<?, ?> entries) ? entries.keySet() : (Collection<?>) read;
			if (!SORTED.contains(this.type.getRawClass())) {
				return ArrivalOrder.isNatural(keys) ? ofEnums(read, key.getRawClass()) : read;
			}
			return sorted(read, (!marked && ArrivalOrder.areComparable(keys)) ? null : ArrivalOrder.of(keys));
		}

		// Preferred where it has the same order: EnumSet.copyOf rejects
		// any other empty set
		@SuppressWarnings({ "unchecked", "rawtypes" })
		private static Object ofEnums(Object read, Class type) {
			return fill((read instanceof Map) ? new EnumMap(type) : EnumSet.noneOf(type), read);
		}

		private Object sorted(Object read, @Nullable Comparator<Object> order) {
			if (read instanceof Map) {
				return fill(this.type.hasRawClass(TreeMap.class) ? new TreeMap<>(order)
						: new ConcurrentSkipListMap<>(order), read);
			}
			return fill(
					this.type.hasRawClass(TreeSet.class) ? new TreeSet<>(order) : new ConcurrentSkipListSet<>(order),
					read);
		}

	}

}
