package io.rpcnet.internal.cbor;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A map with strings as keys, whose values have the same shape.
 */
public final class CborMap extends CborShape {

	// Jackson writes longer keys in chunks, and rejects much longer ones
	private static final int LONGEST_KEY = 1000;

	private final CborShape value;

	public CborMap(CborShape value) {
		this.value = value;
	}

	@Override
	void write(CborOutput out, Object value) {
		UnusualCborException.require(CborList.isOfJava(value));
		out.enter();
		out.writeByte(CborOutput.MAP + CborOutput.INDEFINITE);
		for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
			String key = (String) entry.getKey();
			UnusualCborException.require(key != null && key.length() <= LONGEST_KEY);
			out.writeText(key);
			this.value.writeNullable(out, entry.getValue());
		}
		out.writeByte(CborOutput.BREAK);
		out.leave();
	}

	@Override
	Object read(CborInput in) {
		in.enter();
		int count = in.readCount(CborOutput.MAP);
		Map<String, @Nullable Object> map = new LinkedHashMap<>();
		for (int i = 0; !in.skipEnd(count, i); i++) {
			map.put(in.readKey(LONGEST_KEY), this.value.readNullable(in));
		}
		in.leave();
		return map;
	}

}
