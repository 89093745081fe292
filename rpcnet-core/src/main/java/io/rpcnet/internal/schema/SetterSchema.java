package io.rpcnet.internal.schema;

import java.util.List;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.Nulls;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.jackson.support.PrimitiveParameters;

/**
 * Adds what the deserializer accepts to the schema of a property.
 *
 * @param accepted the properties of the class
 * @param setter the setter, field or constructor parameter
 * @param schema the schema of the property
 */
record SetterSchema(AcceptedProperties accepted, SettableBeanProperty setter, ObjectNode schema) {

	/**
	 * Return whether the property must be sent. Jackson checks this only for creators.
	 */
	boolean isRequired() {
		return this.setter.isCreatorProperty()
				&& (this.setter.isRequired() || PrimitiveParameters.isRequired(this.setter));
	}

	/**
	 * Describe the aliases, and what happens if the value is null or missing.
	 * @param kotlin whether the class is written in Kotlin
	 */
	void describe(UseSite site, boolean kotlin) {
		this.accepted.aliases(this.setter)
			.forEach((alias) -> this.schema.withArrayProperty(Keywords.ALIASES).add(alias));
		// The Kotlin module rejects null, and requires a property without a default value
		boolean nonNull = kotlin && this.setter.isCreatorProperty() && site.nullness() == Nullness.NON_NULL
				&& !this.setter.getType().isPrimitive();
		if (nonNull || this.setter.getMetadata().getValueNulls() == Nulls.FAIL) {
			this.schema.put(Keywords.NON_NULL, true);
		}
		if (this.setter.getMetadata().getContentNulls() == Nulls.FAIL) {
			for (String content : List.of("items", "additionalProperties")) {
				this.schema.optional(content).ifPresent((value) -> ((ObjectNode) value).put(Keywords.NON_NULL, true));
			}
		}
		if ((nonNull && !isRequired()) || hasRelevantDefault(site.member())) {
			this.schema.put(Keywords.HAS_DEFAULT, true);
		}
	}

	// Finding the default value runs code of the application, so only where it matters
	private boolean hasRelevantDefault(@Nullable AnnotatedMember getter) {
		boolean relevant = this.schema.has(Keywords.VALIDATION)
				|| this.schema.path(Keywords.OMITTED).asString("").equals("empty");
		return relevant && getter != null && this.accepted.isInitialized(getter);
	}

	/**
	 * Describe the accepted type, if the serializer writes another one.
	 * @param written the type of the getter
	 * @param usual describes the type of the setter
	 */
	void describeType(JavaType written, Supplier<ObjectNode> usual) {
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(content(this.setter.getType()));
		boolean quoted = Number.class.isAssignableFrom(raw) && Nullability.typeOf(this.schema).equals("string");
		if (this.accepted.isCustom(this.setter)) {
			this.schema.putObject(Keywords.ACCEPTS);
		}
		else if (quoted || !ClassUtils.isAssignable(content(written), raw)) {
			this.schema.set(Keywords.ACCEPTS, usual.get());
		}
	}

	private static Class<?> content(JavaType type) {
		return (type.isReferenceType() ? type.getReferencedType() : type).getRawClass();
	}

}
