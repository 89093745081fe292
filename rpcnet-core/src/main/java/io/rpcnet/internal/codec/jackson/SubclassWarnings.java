package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.codec.jackson.support.WrappingSerializer;

/**
 * Warns when an object of a subclass is sent for the first time. The receiver creates an
 * object of the declared class, which lacks the fields of the subclass.
 * <p>
 * Jackson writes a whole payload with the serializer of the declared class, and prepares
 * the serializer of the subclass for each place where it finds such an object. So this
 * costs a comparison of classes for each object.
 */
final class SubclassWarnings extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Logger logger = LoggerFactory.getLogger(SubclassWarnings.class);

	private final transient Set<Pair> known = ConcurrentHashMap.newKeySet();

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
			ValueSerializer<?> serializer) {
		Class<?> type = serializer.handledType();
		return (serializer instanceof BeanSerializerBase bean && !type.isRecord() && !Libraries.contain(type))
				? new Serializer(bean) : serializer;
	}

	private void check(SerializationContext context, JavaType declared, Class<?> actual) {
		Class<?> base = declared.getRawClass();
		if (base == actual || !base.isAssignableFrom(actual) || !declared.isConcrete() || Libraries.contain(base)
				|| !this.known.add(new Pair(base, actual))) {
			return;
		}
		boolean named = declared.getTypeHandler() != null || context.findTypeSerializer(declared) != null;
		Set<String> lost = named ? Set.of() : ownFields(context, base, actual);
		if (!lost.isEmpty()) {
			logger.warn(
					"A {} is sent where {} is declared, and arrives as the declared type, without {}. "
							+ "Declare the class that is sent, or make {} a sealed type",
					actual.getName(), base.getName(), String.join(", ", lost), base.getSimpleName());
		}
	}

	private static Set<String> ownFields(SerializationContext context, Class<?> base, Class<?> actual) {
		Set<String> own = new TreeSet<>();
		try {
			BeanDescription description = context.introspectBeanDescription(context.constructType(actual));
			Iterator<PropertyWriter> written = context.findRootValueSerializer(actual).properties();
			while (written.hasNext()) {
				Field field = FieldNames.ofProperty(description, written.next().getName());
				if (field != null && !field.getDeclaringClass().isAssignableFrom(base)) {
					own.add("'" + field.getName() + "'");
				}
			}
		}
		catch (JacksonException ex) {
			// A generated subclass, such as a proxy, need not be writable itself
		}
		return own;
	}

	private record Pair(Class<?> declared, Class<?> actual) {

	}

	/**
	 * Takes part when Jackson prepares the serializer of a class for a place. It stays
	 * only where the object is the whole payload.
	 */
	private final class Serializer extends WrappingSerializer {

		private Serializer(ValueSerializer<?> bean) {
			super(bean);
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> bean) {
			return new Serializer(bean);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			ValueSerializer<?> contextual = this._delegatee.createContextual(context, property);
			JavaType declared = DeclaredType.of(context, property);
			if (declared == null) {
				return contextual;
			}
			check(context, DeclaredType.innermost(declared), handledType());
			return (property == null && declared.hasRawClass(handledType())) ? new Serializer(contextual) : contextual;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			if (value.getClass() != handledType()) {
				check(context, context.constructType(handledType()), value.getClass());
			}
			super.serialize(value, generator, context);
		}

	}

}
