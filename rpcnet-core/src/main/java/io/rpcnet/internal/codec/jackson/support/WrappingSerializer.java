package io.rpcnet.internal.codec.jackson.support;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.std.DelegatingSerializer;

/**
 * A {@link DelegatingSerializer} that supports properties with
 * {@code @JsonFormat(shape = …)}. For these, a serializer returns null so that Jackson
 * creates a new one, and the superclass fails on that null.
 */
public abstract class WrappingSerializer extends DelegatingSerializer {

	public WrappingSerializer(ValueSerializer<?> wrapped) {
		super(wrapped);
	}

	@Override
	public @Nullable ValueSerializer<?> withFormatOverrides(SerializationConfig config, JsonFormat.Value format) {
		ValueSerializer<?> formatted = this._delegatee.withFormatOverrides(config, format);
		return (formatted != null) ? _newIfChanged(formatted) : null;
	}

}
