package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.lifecycle.Lazy;

/**
 * A default format that is created when a connection first uses it.
 *
 * @param mimeType the MIME type
 * @param format the format
 * @param strict creates the variant that rejects input which would become another value
 * @param cbor the CBOR format that has the same configuration
 */
record LazyFormat(String mimeType, Lazy<? extends DefaultFormat> format, Lazy<? extends DefaultFormat> strict,
		DefaultFormat cbor) implements DefaultFormat {

	@Override
	public ValueCodec value(Type type) {
		return this.format.get().value(type);
	}

	@Override
	public ValueCodec array(List<Type> types) {
		return this.format.get().array(types);
	}

	@Override
	public DefaultFormat with(PayloadNames names) {
		return new LazyFormat(this.mimeType, new Lazy<>(() -> this.format.get().with(names)),
				new Lazy<>(() -> this.strict.get().with(names)), this.cbor);
	}

	@Override
	public DefaultFormat withMessages() {
		return new LazyFormat(this.mimeType, new Lazy<>(() -> this.format.get().withMessages()),
				new Lazy<>(() -> this.strict.get().withMessages()), this.cbor);
	}

	@Override
	public void report(String route, Type type, @Nullable Class<?> view, boolean client, boolean sent) {
		this.cbor.report(route, type, view, client, sent);
	}

	@Override
	public void allowInAny(String contract, Class<?> message) {
		this.cbor.allowInAny(contract, message);
	}

}
