package io.rpcnet.codec;

import java.lang.reflect.Type;
import java.util.List;

/**
 * A payload format, identified by a MIME type.
 * <p>
 * Declare a bean of this type to add a format to the default ones, which are CBOR, JSON,
 * and protobuf if its classes are present. A bean with the MIME type of a default format
 * replaces that format.
 * <p>
 * The methods are called at start, once for each method of a contract, and by one thread
 * at a time. The codecs that they return are used by many threads at once. A payload that
 * is a single {@code byte[]}, {@code ByteBuffer} or Netty {@code ByteBuf} never gets
 * here: its bytes are sent unchanged in every format.
 *
 * @since 0.1.0
 */
public interface PayloadCodec {

	/**
	 * Return the MIME type that a connection or a request names for this format.
	 * @return the type, in lower case and without parameters, always the same
	 */
	String mimeType();

	/**
	 * Create the codec of a value that is a whole payload.
	 * @param type the type of the value, which is itself neither a type variable nor a
	 * wildcard
	 * @return a codec for values of that type
	 * @throws IllegalArgumentException if the format cannot represent the type. The
	 * message says why and what to do. The method then cannot be called in this format.
	 * If no format can represent it, the application fails to start with these messages
	 */
	ValueCodec value(Type type);

	/**
	 * Create the codec of an array of values, each of its own type. Such an array carries
	 * the parameters of a method that has several.
	 * <p>
	 * A method may gain and lose parameters: decoding treats values that are missing at
	 * the end as null, and ignores extra ones. Null becomes the default of the type: zero
	 * or false for a primitive, empty for an {@code Optional}.
	 * @param types the type of each value, at least one
	 * @return a codec of {@code Object[]} with as many elements
	 * @throws IllegalArgumentException if the format cannot represent the array. The
	 * message says why and what to do
	 */
	ValueCodec array(List<Type> types);

}
