package io.rpcnet.internal.codec.jackson;

import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.StringCollectionSerializer;
import tools.jackson.databind.ser.std.StdContainerSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.type.ResolvedRecursiveType;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.WrappingSerializer;
import io.rpcnet.internal.codec.stream.CborTags;
import io.rpcnet.internal.shaded.cbor.CBORGenerator;
import io.rpcnet.internal.shaded.cbor.CBORParser;

/**
 * Marks a value with a CBOR tag if it is declared as a sorted set or map and has a
 * comparator. The receiver sorts unmarked content in its natural order.
 */
public final class ComparatorMarks extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	// Not their subclasses, whose constructors choose the comparator on the receiver
	private static final Set<Class<?>> SORTED = Set.of(SortedSet.class, NavigableSet.class, TreeSet.class,
			ConcurrentSkipListSet.class, SortedMap.class, NavigableMap.class, TreeMap.class,
			ConcurrentNavigableMap.class, ConcurrentSkipListMap.class);

	@Override
	public ValueSerializer<?> modifyCollectionSerializer(SerializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueSerializer<?> serializer) {
		return type.isTypeOrSubTypeOf(SortedSet.class) ? marking(serializer, null) : serializer;
	}

	@Override
	public ValueSerializer<?> modifyMapSerializer(SerializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueSerializer<?> serializer) {
		return type.isTypeOrSubTypeOf(SortedMap.class) ? marking(serializer, null) : serializer;
	}

	private static ValueSerializer<?> marking(ValueSerializer<?> serializer, @Nullable BeanProperty property) {
		if (serializer instanceof StringCollectionSerializer) {
			return new Strings(serializer, property);
		}
		return (serializer instanceof StdContainerSerializer<?> container) ? new Serializer(container, property)
				: serializer;
	}

	/**
	 * Return whether the array or map that starts at the current token is marked.
	 */
	static boolean isMarked(JsonParser parser) {
		if (parser instanceof JsonParserDelegate outer) {
			return isMarked(outer.delegate());
		}
		return parser instanceof CBORParser cbor && cbor.getCurrentTags().contains(CborTags.COMPARATOR);
	}

	private static void mark(Object value, JsonGenerator generator, SerializationContext context,
			@Nullable BeanProperty property) {
		JavaType declared = hasOwnOrder(value) ? DeclaredType.of(context, property) : null;
		if (generator instanceof CBORGenerator cbor && declared != null && declaresSorted(declared, value)) {
			cbor.writeTag(CborTags.COMPARATOR);
		}
	}

	/**
	 * Return the serializer that another one uses for values without {@link #hasOwnOrder
	 * their own order}.
	 */
	public static ValueSerializer<Object> unmarked(ValueSerializer<Object> serializer) {
		return (serializer instanceof Serializer marking) ? marking.standard : serializer;
	}

	public static boolean hasOwnOrder(Object value) {
		return (value instanceof SortedMap<?, ?> map && map.comparator() != null && map.size() > 1)
				|| (value instanceof SortedSet<?> set && set.comparator() != null && set.size() > 1);
	}

	// The value may be an element of the declared type, at any depth
	private static boolean declaresSorted(JavaType type, Object value) {
		if (SORTED.contains(type.getRawClass()) && type.getRawClass().isInstance(value)) {
			return true;
		}
		JavaType content = type.hasRawClass(Iterable.class) ? type.containedType(0) : type.getContentType();
		// A class can be a collection of itself
		return content != null && !(content instanceof ResolvedRecursiveType) && declaresSorted(content, value);
	}

	/**
	 * For sets of strings, whose serializer is not one of a container.
	 */
	private static final class Strings extends WrappingSerializer {

		private final @Nullable BeanProperty property;

		private Strings(ValueSerializer<?> standard, @Nullable BeanProperty property) {
			super(standard);
			this.property = property;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> standard) {
			return new Strings(standard, this.property);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			return marking(this._delegatee.createContextual(context, property), property);
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			mark(value, generator, context, this.property);
			super.serialize(value, generator, context);
		}

	}

	/**
	 * Not a {@link WrappingSerializer}: Jackson passes a property's {@code @JsonTypeInfo}
	 * only to the serializers of containers.
	 */
	private static final class Serializer extends StdContainerSerializer<Object> {

		private final StdContainerSerializer<Object> standard;

		private final @Nullable BeanProperty property;

		@SuppressWarnings("unchecked")
		private Serializer(StdContainerSerializer<?> standard, @Nullable BeanProperty property) {
			super(standard);
			this.standard = (StdContainerSerializer<Object>) standard;
			this.property = property;
		}

		@Override
		public void resolve(SerializationContext context) {
			this.standard.resolve(context);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			return marking(this.standard.createContextual(context, property), property);
		}

		@Override
		public @Nullable ValueSerializer<?> withFormatOverrides(SerializationConfig config, JsonFormat.Value format) {
			ValueSerializer<?> formatted = this.standard.withFormatOverrides(config, format);
			return (formatted != null) ? marking(formatted, this.property) : null;
		}

		@Override
		protected StdContainerSerializer<?> _withValueTypeSerializer(TypeSerializer typeName) {
			return new Serializer(this.standard.withValueTypeSerializer(typeName), this.property);
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			mark(value, generator, context, this.property);
			this.standard.serialize(value, generator, context);
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer typeName) {
			this.standard.serializeWithType(value, generator, context, typeName);
		}

		@Override
		public boolean isEmpty(SerializationContext context, Object value) {
			return this.standard.isEmpty(context, value);
		}

		@Override
		public boolean hasSingleElement(Object value) {
			return this.standard.hasSingleElement(value);
		}

		@Override
		public JavaType getContentType() {
			return this.standard.getContentType();
		}

		@Override
		public @Nullable ValueSerializer<?> getContentSerializer() {
			return this.standard.getContentSerializer();
		}

	}

}
