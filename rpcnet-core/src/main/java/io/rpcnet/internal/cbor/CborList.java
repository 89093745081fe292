package io.rpcnet.internal.cbor;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A list whose elements have the same shape.
 */
public final class CborList extends CborShape {

	// The announced length may be false, so a longer list grows as its elements are read
	private static final int MAX_INITIAL_CAPACITY = 64;

	private final CborShape element;

	public CborList(CborShape element) {
		this.element = element;
	}

	@Override
	void write(CborOutput out, Object value) {
		// Jackson may write a list class from outside the JDK in another way
		UnusualCborException.require(value instanceof List && isOfJava(value));
		List<?> list = (List<?>) value;
		int missing = list.size();
		out.enter();
		out.writeHead(CborOutput.ARRAY, missing);
		for (Object element : list) {
			this.element.writeNullable(out, element);
			missing--;
		}
		UnusualCborException.require(missing == 0);
		out.leave();
	}

	static boolean isOfJava(Object value) {
		return value.getClass().getModule() == Object.class.getModule();
	}

	@Override
	Object read(CborInput in) {
		in.enter();
		int count = in.readCount(CborOutput.ARRAY);
		List<@Nullable Object> list = new ArrayList<>(Math.min(Math.max(count, 0), MAX_INITIAL_CAPACITY));
		while (!in.skipEnd(count, list.size())) {
			list.add(this.element.readNullable(in));
		}
		in.leave();
		return list;
	}

}
