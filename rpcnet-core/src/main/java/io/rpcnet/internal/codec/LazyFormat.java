package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.List;

import io.rpcnet.codec.ValueCodec;

/**
 * A default format that is created when a connection first uses it.
 *
 * @param mimeType the MIME type
 * @param format the format
 */
record LazyFormat(String mimeType, Lazy<DefaultFormat> format) implements DefaultFormat {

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
		return new LazyFormat(this.mimeType, new Lazy<>(() -> this.format.get().with(names)));
	}

	@Override
	public void prepare() {
		if (this.format.isMade()) {
			this.format.get().prepare();
		}
	}

}
