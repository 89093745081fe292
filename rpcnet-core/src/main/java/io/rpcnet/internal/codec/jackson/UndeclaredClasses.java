package io.rpcnet.internal.codec.jackson;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.codec.jackson.support.WrappingSerializer;

/**
 * Lets a writer reject the classes that no contract shows: those of untyped values, and
 * subclasses. All writers of a mapper share its serializers, but differ in their view. So
 * each such object costs a lookup, and an object of its declared class costs nothing.
 */
public final class UndeclaredClasses extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	/**
	 * Return a writer that asks once for each class.
	 * @param objection returns why the values of a class must not be written, or null
	 */
	public static ObjectWriter guard(ObjectWriter writer, Function<Class<?>, @Nullable String> objection) {
		return writer.withAttribute(Verdicts.class, new Verdicts(objection, new ConcurrentHashMap<>()));
	}

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
			ValueSerializer<?> serializer) {
		Class<?> type = description.getBeanClass();
		boolean harmless = type.isPrimitive() || Enum.class.isAssignableFrom(type) || Libraries.contain(type);
		return harmless ? serializer : new Serializer(serializer, type);
	}

	private record Verdicts(Function<Class<?>, @Nullable String> objection, Map<Class<?>, Optional<String>> known) {

		private void require(Class<?> type, SerializationContext context) {
			Optional<String> verdict = this.known.get(type);
			if (verdict == null) {
				verdict = Optional.ofNullable(this.objection.apply(type));
				this.known.put(type, verdict);
			}
			if (verdict.isPresent()) {
				context.reportBadDefinition(type, verdict.get());
			}
		}

	}

	/** Stays only in places that declare another type. */
	private static final class Serializer extends WrappingSerializer {

		private final Class<?> type;

		private Serializer(ValueSerializer<?> wrapped, Class<?> type) {
			super(wrapped);
			this.type = type;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> wrapped) {
			return new Serializer(wrapped, this.type);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			ValueSerializer<?> contextual = this._delegatee.createContextual(context, property);
			JavaType declared = DeclaredType.of(context, property);
			boolean guarded = context.getAttribute(Verdicts.class) != null
					&& (declared == null || !DeclaredType.innermost(declared).hasRawClass(this.type));
			return guarded ? new Serializer(contextual, this.type) : contextual;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			require(context);
			super.serialize(value, generator, context);
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer typeName) {
			require(context);
			super.serializeWithType(value, generator, context, typeName);
		}

		private void require(SerializationContext context) {
			if (context.getAttribute(Verdicts.class) instanceof Verdicts verdicts) {
				verdicts.require(this.type, context);
			}
		}

	}

}
