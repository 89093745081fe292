package io.rpcnet.internal.codec.stream;

import java.io.InputStream;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/**
 * Limits the memory for the field names that JSON parsers share. Jackson keeps thousands
 * of names of up to 50,000 characters forever, including the keys of maps that callers
 * send.
 */
public final class BoundedNamesJsonFactory extends JsonFactory {

	private static final int REMEMBERED_BYTES = 1024 * 1024;

	private final JsonFactoryBuilder settings;

	private volatile JsonFactory names;

	/**
	 * The bytes read with these names. Threads that read at the same time may lose some.
	 */
	private int readBytes;

	public BoundedNamesJsonFactory(JsonFactoryBuilder settings) {
		super(settings);
		this.settings = settings;
		this.names = settings.build();
	}

	@Override
	public JsonParser createParser(ObjectReadContext context, byte[] data, int offset, int length) {
		return names(length).createParser(context, data, offset, length);
	}

	@Override
	public JsonParser createParser(ObjectReadContext context, InputStream in) {
		return this.settings.build().createParser(context, in);
	}

	private JsonFactory names(int length) {
		if (length > REMEMBERED_BYTES) {
			return this.settings.build();
		}
		this.readBytes += length;
		if (this.readBytes > REMEMBERED_BYTES) {
			this.readBytes = 0;
			this.names = this.settings.build();
		}
		return this.names;
	}

}
