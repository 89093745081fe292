package io.rpcnet.internal.cbor;

import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * An enum. How Jackson writes each constant is found out once, when the shape is
 * prepared.
 */
public final class CborEnum extends CborShape {

	// Reading compares the constants one by one
	private static final int MAX_CONSTANTS = 64;

	private static final int MAJOR = 0xE0;

	private final Class<?> type;

	private final Object[] constants;

	private final byte[][] texts;

	private CborEnum(Class<?> type, Object[] constants, byte[][] texts) {
		this.type = type;
		this.constants = constants;
		this.texts = texts;
	}

	/**
	 * Prepare the shape of an enum.
	 * @param mapper the mapper that defines how constants are written
	 * @throws UnusualCborException if the enum has too many constants, or if a constant
	 * is not written as a string or is read back as another one
	 */
	public static CborEnum of(ObjectMapper mapper, JavaType type) {
		ObjectWriter writer = mapper.writerFor(type);
		ObjectReader reader = mapper.readerFor(type);
		Object[] constants = type.getRawClass().getEnumConstants();
		UnusualCborException.require(constants.length <= MAX_CONSTANTS);
		byte[][] texts = new byte[constants.length][];
		try {
			for (int i = 0; i < constants.length; i++) {
				texts[i] = writer.writeValueAsBytes(constants[i]);
				UnusualCborException.require((texts[i][0] & MAJOR) == CborOutput.TEXT);
				UnusualCborException.require(reader.readValue(texts[i]) == constants[i]);
			}
		}
		// An enum may have its own code for this, which may throw anything
		catch (RuntimeException ex) {
			throw UnusualCborException.INSTANCE;
		}
		return new CborEnum(type.getRawClass(), constants, texts);
	}

	@Override
	void write(CborOutput out, Object value) {
		out.writeEncoded(this.texts[((Enum<?>) this.type.cast(value)).ordinal()]);
	}

	@Override
	Object read(CborInput in) {
		for (int i = 0; i < this.texts.length; i++) {
			if (in.skip(this.texts[i])) {
				return this.constants[i];
			}
		}
		throw UnusualCborException.INSTANCE;
	}

}
