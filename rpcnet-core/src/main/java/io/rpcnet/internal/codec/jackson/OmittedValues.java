package io.rpcnet.internal.codec.jackson;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

import io.rpcnet.internal.lifecycle.Lazy;

/**
 * Writes the values that {@link JsonInclude} omits, because the receiver would get null
 * or the initial value of the field instead. A value stays omitted if a filter or a
 * serializer of the application decides so, since that may hide it. So does a null that a
 * new object has anyway, which its setter may reject or record as a change.
 */
public final class OmittedValues extends ValueSerializerModifier {

	/** The writer attribute that is true if the values are written. */
	public static final Object WRITTEN = OmittedValues.class;

	private static final long serialVersionUID = 1L;

	@Override
	public List<BeanPropertyWriter> changeProperties(SerializationConfig config, BeanDescription.Supplier bean,
			List<BeanPropertyWriter> properties) {
		// A rule for all classes is the choice of an RpcMapperCustomizer
		Include chosen = config.getDefaultPropertyInclusion().getValueInclusion();
		if (!PayloadModule.isStandard(bean.getBeanClass())) {
			properties.replaceAll((property) -> {
				Include rule = property.findPropertyInclusion(config, bean.getBeanClass()).getValueInclusion();
				boolean omits = rule != chosen && rule != Include.ALWAYS && rule != Include.CUSTOM;
				return (omits && property.getClass() == BeanPropertyWriter.class) ? new Writer(property,
						property.getFullName(), new Lazy<>(() -> omissible(bean.get(), property))) : property;
			});
		}
		return properties;
	}

	/** Return the values that are known to arrive without being sent. */
	private static List<@Nullable Object> omissible(BeanDescription bean, BeanPropertyWriter property) {
		// The default of a parameter applies only in the constructor that has it
		if (KotlinDetector.isKotlinType(bean.getBeanClass())) {
			return Collections.emptyList();
		}
		if (bean.isRecordType()) {
			return Collections.singletonList(null);
		}
		try {
			Object created = bean.instantiateBean(true);
			return (created != null) ? Collections.singletonList(property.getMember().getValue(created))
					: Collections.emptyList();
		}
		catch (RuntimeException ex) {
			// A getter may need the other properties
			return Collections.emptyList();
		}
	}

	private static final class Writer extends BeanPropertyWriter {

		private final Lazy<List<@Nullable Object>> omissible;

		private Writer(BeanPropertyWriter base, PropertyName name, Lazy<List<@Nullable Object>> omissible) {
			super(base, name);
			this.omissible = omissible;
		}

		@Override
		protected BeanPropertyWriter _new(PropertyName name) {
			return new Writer(this, name, this.omissible);
		}

		@Override
		public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context)
				throws Exception {
			if (!write(bean, true, generator, context)) {
				super.serializeAsProperty(bean, generator, context);
			}
		}

		@Override
		public void serializeAsElement(Object bean, JsonGenerator generator, SerializationContext context)
				throws Exception {
			if (!write(bean, false, generator, context)) {
				super.serializeAsElement(bean, generator, context);
			}
		}

		/** Write the value regardless of the rule, or return false to apply the rule. */
		private boolean write(Object bean, boolean named, JsonGenerator generator, SerializationContext context)
				throws Exception {
			if (!Boolean.TRUE.equals(context.getAttribute(WRITTEN))) {
				return false;
			}
			Object value = get(bean);
			ValueSerializer<Object> serializer = (value != null) ? serializer(value, context)
					: context.getDefaultNullValueSerializer();
			if (value == bean || followsRule(value, serializer)) {
				return false;
			}
			if (named) {
				generator.writeName(this._name);
			}
			if (value != null && this._typeSerializer != null) {
				serializer.serializeWithType(value, generator, context, this._typeSerializer);
			}
			else {
				serializer.serialize(value, generator, context);
			}
			return true;
		}

		private boolean followsRule(@Nullable Object value, ValueSerializer<?> serializer) {
			if (value == null) {
				// These types read null as an empty Optional or as a NullNode
				return hasNullSerializer() || getType().isReferenceType() || getType().isTypeOrSubTypeOf(JsonNode.class)
						|| this.omissible.get().contains(null);
			}
			return (Optional.empty().equals(value) && this.omissible.get().contains(value))
					|| (this._suppressableValue == MARKER_FOR_EMPTY && !isStandard(serializer));
		}

		private static boolean isStandard(@Nullable ValueSerializer<?> serializer) {
			return serializer == null
					|| (PayloadModule.isStandard(serializer.getClass()) && isStandard(serializer.getDelegatee()));
		}

		private ValueSerializer<Object> serializer(Object value, SerializationContext context) {
			ValueSerializer<Object> known = hasSerializer() ? getSerializer()
					: this._dynamicSerializers.serializerFor(value.getClass());
			return (known != null) ? known : _findAndAddDynamic(this._dynamicSerializers, value.getClass(), context);
		}

	}

}
