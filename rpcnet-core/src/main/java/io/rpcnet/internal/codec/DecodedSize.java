package io.rpcnet.internal.codec;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

import io.netty.buffer.ByteBuf;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ConcurrentReferenceHashMap.ReferenceType;
import tools.jackson.databind.JavaType;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborItems;
import io.rpcnet.internal.cbor.CborValueCodec;
import io.rpcnet.internal.codec.HeapLayout.Kind;
import io.rpcnet.internal.settings.HeapReferences;

/**
 * An estimate of how much heap a payload takes when it is decoded, in bytes.
 *
 * @param retained the decoded values
 * @param peak the most while it is decoded: the values, the payload and buffers
 */
public record DecodedSize(long retained, long peak) {

	/** What a key, a number or a short text can become in most types, as in a set. */
	private static final long USUAL_ITEM = 40 + 15 * HeapReferences.BYTES;

	/** What one byte of a payload can become in most types: a set with one element. */
	private static final long USUAL_GROWTH = 2 * USUAL_ITEM;

	/** A rough bound must leave memory for this many requests. */
	private static final int FEW_REQUESTS = 4;

	private static final Set<Kind> OF_FIXED_SIZE = Set.of(Kind.CONSTANT, Kind.INTEGER, Kind.FLAT);

	/** A generic type may refer to ever deeper ones. */
	private static final int MAX_TYPES = 1000;

	private static final Map<JacksonCodec, Growth> growths = new ConcurrentReferenceHashMap<>(16, ReferenceType.WEAK);

	/** Return the memory to reserve. Decoding is brief, so it may take twice as much. */
	public long needed() {
		return Math.max(this.retained, this.peak / 2);
	}

	/** Return whether the payloads of a codec can be estimated. */
	public static boolean supports(ValueCodec codec) {
		return codec instanceof JacksonCodec || codec instanceof CborValueCodec
				|| (codec instanceof Estimator own && own.canEstimate());
	}

	/**
	 * Return the most that a payload can take, without looking at its types.
	 * @param available the memory for which a closer bound is worth a pass over the bytes
	 */
	public static DecodedSize worst(ValueCodec codec, ByteBuf data, long available) {
		ValueCodec typed = (codec instanceof CborValueCodec cbor) ? cbor.jackson() : codec;
		long bytes = data.readableBytes();
		if (!(typed instanceof JacksonCodec jackson)) {
			return new DecodedSize(USUAL_GROWTH * bytes, USUAL_GROWTH * bytes);
		}
		Growth growth = growths.computeIfAbsent(jackson, DecodedSize::growth);
		long rough = growth.ofByte() * bytes;
		if (rough <= available / FEW_REQUESTS || withText(0, bytes).needed() > available
				|| growth.ofByte() < USUAL_ITEM) {
			return new DecodedSize(rough, rough);
		}
		long items = jackson.format.mimeType().equals(PayloadCodecs.JSON) ? jsonItems(data) : CborItems.count(data);
		return withText(Math.min(rough, growth.ofItem() * items), bytes);
	}

	// A character may take two bytes, and text is copied while it is read
	private static DecodedSize withText(long values, long bytes) {
		return new DecodedSize(values + 2 * bytes, values + (2 + SizeScan.MOST_COPIES) * bytes);
	}

	/** Return at least what {@link CborItems#count} returns for the same value. */
	private static long jsonItems(ByteBuf data) {
		long items = 1;
		for (ByteBuffer part : data.nioBuffers()) {
			for (int i = part.position(); i < part.limit(); i++) {
				byte next = part.get(i);
				// A value follows each of these characters, perhaps with a key
				items += (next == ',') ? 2 : (next == '[' || next == '{') ? 3 : 0;
			}
		}
		return items;
	}

	// One byte is enough for an object without properties
	private static Growth growth(JacksonCodec codec) {
		HeapLayout root = codec.layout(codec.types.get(0));
		HeapLayout element = codec.layout(root.content());
		if (codec.types.size() == 1 && root.kind() == Kind.SEQUENCE && OF_FIXED_SIZE.contains(element.kind())) {
			// The array is copied when it grows
			long each = 2L * root.slot() + element.instance();
			return new Growth(each, each);
		}
		long largest = USUAL_ITEM;
		Set<JavaType> seen = new HashSet<>();
		Queue<JavaType> open = new ArrayDeque<>(codec.types);
		for (JavaType type = open.poll(); type != null && seen.size() < MAX_TYPES; type = open.poll()) {
			if (seen.add(type)) {
				HeapLayout layout = codec.layout(type);
				largest = Math.max(largest, layout.instance() + layout.defaults().bytes());
				open.add(layout.content());
				open.addAll(layout.properties().values());
			}
		}
		return new Growth(Math.max(USUAL_GROWTH, largest), largest);
	}

	/**
	 * Estimate a payload without creating its values. Of a malformed payload, the part up
	 * to the defect counts.
	 * @param codec a {@link #supports supported} codec
	 * @param limit the retained size above which the rest of the payload is ignored
	 */
	public static DecodedSize of(ValueCodec codec, ByteBuf data, long limit) {
		if (codec instanceof Estimator own) {
			return own.estimate(data, limit);
		}
		if (codec instanceof CborValueCodec cbor) {
			return SizeScan.ofShape((JacksonCodec) cbor.jackson(), data, limit);
		}
		return SizeScan.ofJackson((JacksonCodec) codec, data, limit);
	}

	/**
	 * The most heap that the parts of a payload can take.
	 *
	 * @param ofByte for one byte
	 * @param ofItem for one of the {@link CborItems#count items}, without its text
	 */
	private record Growth(long ofByte, long ofItem) {
	}

	/** A codec that does not use Jackson, and estimates its payloads itself. */
	interface Estimator {

		boolean canEstimate();

		DecodedSize estimate(ByteBuf data, long limit);

	}

}
