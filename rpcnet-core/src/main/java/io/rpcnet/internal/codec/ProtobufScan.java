package io.rpcnet.internal.codec;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.util.collection.IntObjectHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ConcurrentReferenceHashMap.ReferenceType;

import io.rpcnet.internal.settings.HeapReferences;

/**
 * Adds up the {@link DecodedSize} of one protobuf message. It needs descriptors, which
 * the lite runtime lacks.
 *
 * @see "Protocol Buffers, Encoding"
 */
final class ProtobufScan {

	/** Protobuf rejects deeper messages. */
	private static final int MAX_DEPTH = 100;

	private static final int WIRE_TYPE_BITS = 3;

	private static final int MESSAGE = 24 + HeapReferences.BYTES;

	private static final int FIELD = 1 + HeapReferences.BYTES;

	/** A list, a string or bytes, without the content. */
	private static final int CONTAINER = 36 + 2 * HeapReferences.BYTES;

	/** The lists in which protobuf keeps a field that the class does not have. */
	private static final int UNKNOWN_FIELD = 70 + 20 * HeapReferences.BYTES;

	/** A group that the class does not have. */
	private static final Layout UNKNOWN = new Layout(MESSAGE, new IntObjectHashMap<>());

	private static final Map<Descriptor, Layout> layouts = new ConcurrentReferenceHashMap<>(16, ReferenceType.WEAK);

	private final ByteBuf data;

	private final CodedInputStream in;

	private final long limit;

	private long retained;

	/** The largest buffer in which a value is collected. */
	private long buffer;

	/** The lists of numbers in the current element of a list of messages. */
	private long numbers;

	private ProtobufScan(ByteBuf data, long limit) {
		this.data = data;
		this.in = CodedInputStream.newInstance(new ByteBufInputStream(data.duplicate()));
		this.limit = limit;
	}

	/** See {@link DecodedSize#of}. */
	static DecodedSize estimate(MessageLite type, ByteBuf data, long limit) {
		ProtobufScan scan = new ProtobufScan(data, limit);
		try {
			scan.message(layouts.computeIfAbsent(((Message) type).getDescriptorForType(),
					(root) -> layout(root, new HashMap<>())), 0);
		}
		catch (IOException ex) {
			// Decoding fails at the same place, and reports the defect
		}
		return new DecodedSize(scan.retained, scan.retained + data.readableBytes() + scan.buffer);
	}

	private void message(Layout type, int depth) throws IOException {
		this.retained += type.size();
		int previous = 0;
		while (this.retained <= this.limit && depth <= MAX_DEPTH) {
			int tag = this.in.readTag();
			if (tag == 0 || WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_END_GROUP) {
				return;
			}
			Field field = type.fields().get(tag);
			if (tag != previous) {
				this.retained += (field != null) ? field.list() : UNKNOWN_FIELD;
			}
			value(field, tag, depth);
			previous = tag;
		}
	}

	private void value(@Nullable Field field, int tag, int depth) throws IOException {
		int wire = WireFormat.getTagWireType(tag);
		if (field == null && wire == WireFormat.WIRETYPE_START_GROUP) {
			message(UNKNOWN, depth + 1);
		}
		else if (wire == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
			delimited(field, this.in.readRawVarint32(), depth);
		}
		else if (field != null) {
			content(field, depth);
		}
		else {
			this.in.skipField(tag);
			this.retained += MESSAGE;
		}
	}

	private void delimited(@Nullable Field field, int length, int depth) throws IOException {
		if (field == null || (field.nested() == null && field.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
			bytes(length, field != null && field.text());
			return;
		}
		int outer = this.in.pushLimit(length);
		if (field.nested() != null) {
			content(field, depth);
		}
		else {
			while (!this.in.isAtEnd()) {
				content(field, depth);
			}
		}
		this.in.popLimit(outer);
	}

	/** Count one message or number. */
	private void content(Field field, int depth) throws IOException {
		Layout nested = field.nested();
		if (nested == null) {
			this.in.skipField(field.wireType());
			this.retained += field.element();
			this.numbers += field.element();
			// An array grows by half, and the new one needs contiguous room
			this.buffer = Math.max(this.buffer, 2 * this.numbers);
		}
		else if (field.list() == 0) {
			// The parts of a singular message are merged
			message(nested, depth + 1);
		}
		else {
			long outer = this.numbers;
			this.numbers = 0;
			message(nested, depth + 1);
			this.numbers = outer;
		}
	}

	private void bytes(int length, boolean text) throws IOException {
		int start = this.data.readerIndex() + this.in.getTotalBytesRead();
		this.in.skipRawBytes(length);
		this.retained += (length > 0) ? CONTAINER + length : FIELD;
		if (length > SizeScan.LONG_TEXT) {
			// It is collected in parts first. One wide character doubles all others
			boolean wide = text && this.data.forEachByte(start, length, (next) -> next >= 0) >= 0;
			this.retained += wide ? length : 0;
			this.buffer = Math.max(this.buffer, (long) length * (wide ? SizeScan.MOST_COPIES : 1));
		}
	}

	// A type may contain itself
	private static Layout layout(Descriptor type, Map<Descriptor, Layout> begun) {
		Layout layout = new Layout(MESSAGE + FIELD * type.getFields().size(), new IntObjectHashMap<>());
		Layout known = begun.putIfAbsent(type, layout);
		if (known != null) {
			return known;
		}
		for (FieldDescriptor each : type.getFields()) {
			boolean nested = each.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
			Field field = new Field(each.getLiteType().getWireType(), each.isRepeated() ? CONTAINER : 0,
					each.isRepeated() ? size(each) : 0, each.getJavaType() == FieldDescriptor.JavaType.STRING,
					nested ? layout(each.getMessageType(), begun) : null);
			int number = each.getNumber() << WIRE_TYPE_BITS;
			layout.fields().put(number | field.wireType(), field);
			if (each.isPackable()) {
				layout.fields().put(number | WireFormat.WIRETYPE_LENGTH_DELIMITED, field);
			}
		}
		return layout;
	}

	private static int size(FieldDescriptor element) {
		return switch (element.getJavaType()) {
			case BOOLEAN -> 1;
			case LONG, DOUBLE -> Long.BYTES;
			default -> Integer.BYTES;
		};
	}

	/**
	 * What the scan needs of a descriptor, which is too slow to ask for each value.
	 *
	 * @param size the size of a message without its content
	 * @param fields by tag, because protobuf treats a field with another wire type as
	 * unknown
	 */
	private record Layout(int size, IntObjectHashMap<Field> fields) {
	}

	/**
	 * A known field.
	 *
	 * @param wireType that of one value, even if values are packed
	 * @param list the size of its list, or 0 unless it is repeated
	 * @param element the size of a number in that list
	 * @param text whether its values are strings
	 * @param nested the type of its messages, or null
	 */
	private record Field(int wireType, int list, int element, boolean text, @Nullable Layout nested) {
	}

}
