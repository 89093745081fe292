package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.impl.SetterlessProperty;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Fills the collections and maps that a class has no setter for, as its own methods do.
 * <p>
 * Jackson can also do this, but fails if a getter returns null, or a collection that
 * cannot be changed. Many getters do, because they compute their result. What such a
 * getter wrote is skipped.
 */
public final class GetterOnlyCollections extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		List<SettableBeanProperty> found = new ArrayList<>();
		builder.getProperties().forEachRemaining((property) -> {
			// An application can ask for Jackson's own way with @JsonMerge
			if (property instanceof SetterlessProperty && property.getMetadata().getMergeInfo() == null) {
				found.add(property);
			}
		});
		found.forEach((property) -> builder.addOrReplaceProperty(
				new Property(property, FieldNames.ofProperty(description.get(), property.getName())), true));
		return builder;
	}

	public static boolean fills(@Nullable BeanProperty property) {
		return property instanceof Property;
	}

	private static final class Property extends SettableBeanProperty.Delegating {

		private static final long serialVersionUID = 1L;

		private final transient @Nullable Field field;

		private transient volatile @Nullable ValueDeserializer<Object> reader;

		private Property(SettableBeanProperty delegate, @Nullable Field field) {
			super(delegate);
			this.field = field;
		}

		@Override
		protected SettableBeanProperty withDelegate(SettableBeanProperty delegate) {
			return new Property(delegate, this.field);
		}

		// Found by the first value instead: a computed collection may be of a type that
		// Jackson rejects
		@Override
		public boolean hasValueDeserializer() {
			return true;
		}

		// Jackson then waits with this property until the constructor has been called
		@Override
		public boolean isMerging() {
			return true;
		}

		@Override
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object owner) {
			Object held = parser.hasToken(JsonToken.VALUE_NULL) ? null : held(owner);
			if (held == null) {
				parser.skipChildren();
				return;
			}
			TokenBuffer buffer = context.bufferAsCopyOfValue(parser);
			try (JsonParser copy = buffer.asParser(context)) {
				copy.nextToken();
				replace(held, reader(context).deserialize(copy, context));
			}
			catch (InvalidDefinitionException ex) {
				// No receiver can read the elements, which the call did not need so far
			}
		}

		@Override
		public Object deserializeSetAndReturn(JsonParser parser, DeserializationContext context, Object owner) {
			deserializeAndSet(parser, context, owner);
			return owner;
		}

		private ValueDeserializer<Object> reader(DeserializationContext context) {
			ValueDeserializer<Object> known = (this.reader != null) ? this.reader
					: this.delegate.getValueDeserializer();
			if (known == null) {
				known = context.findContextualValueDeserializer(getType(), this);
				this.reader = known;
			}
			return known;
		}

		/**
		 * Return the collection that the owner keeps, or null if the getter makes a new
		 * one for each call. The field comes first: its getter may return a view that
		 * cannot be changed.
		 */
		private @Nullable Object held(Object owner) {
			try {
				if (this.field != null) {
					ReflectionUtils.makeAccessible(this.field);
					return this.field.get(owner);
				}
				Object value = getMember().getValue(owner);
				return (value == getMember().getValue(owner)) ? value : null;
			}
			// A getter may need content that has not been read yet
			catch (RuntimeException | IllegalAccessException ex) {
				return null;
			}
		}

		// Adds first: a view, such as the keys of a map, rejects that but can be cleared
		private static void replace(Object held, Object received) {
			try {
				Collection<?> elements = (held instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) held;
				boolean empty = elements.isEmpty();
				OrderedCollections.fill(held, received);
				if (!empty) {
					Runnable clear = (held instanceof Map<?, ?> map) ? map::clear : elements::clear;
					clear.run();
					OrderedCollections.fill(held, received);
				}
			}
			catch (RuntimeException ex) {
				// The collection cannot be changed, or not in this way
			}
		}

	}

}
