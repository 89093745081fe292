package io.rpcnet.internal.codec.stream;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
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

	private volatile Names names;

	/**
	 * The bytes read with these names. Threads that read at the same time may lose some.
	 */
	private int readBytes;

	public BoundedNamesJsonFactory(JsonFactoryBuilder settings) {
		super(settings);
		this.settings = settings;
		this.names = new Names(settings);
	}

	@Override
	protected JsonParser _createParser(ObjectReadContext context, IOContext io, byte[] data, int offset, int length) {
		return names(length).parser(context, io, data, offset, length);
	}

	private Names names(int length) {
		if (length > REMEMBERED_BYTES) {
			return new Names(this.settings);
		}
		this.readBytes += length;
		if (this.readBytes > REMEMBERED_BYTES) {
			this.readBytes = 0;
			this.names = new Names(this.settings);
		}
		return this.names;
	}

	private static final class Names extends JsonFactory {

		private Names(JsonFactoryBuilder settings) {
			super(settings);
		}

		private JsonParser parser(ObjectReadContext context, IOContext io, byte[] data, int offset, int length) {
			return _createParser(context, io, data, offset, length);
		}

	}

}
