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
 * The methods are called at startup, for each method of a contract, and by one thread at
 * a time. The codecs that they return are used by many threads at once. A payload that is
 * a single {@code byte[]}, {@code ByteBuffer} or Netty {@code ByteBuf} is never passed to
 * a codec: its bytes are sent unchanged in every format.
 * <p>
 * This example adds a format for contracts that use only strings:
 *
 * <pre class="code">
 * &#064;Component
 * public class TextCodec implements PayloadCodec {
 *
 *     public String mimeType() {
 *         return "text/plain";
 *     }
 *
 *     public ValueCodec value(Type type) {
 *         if (type != String.class) {
 *             throw new IllegalArgumentException("%s is not a String".formatted(type.getTypeName()));
 *         }
 *         return new TextValueCodec();
 *     }
 *
 *     public ValueCodec array(List&lt;Type&gt; types) {
 *         throw new IllegalArgumentException("Text cannot encode several parameters. Use one String");
 *     }
 *
 *     private static final class TextValueCodec implements ValueCodec {
 *
 *         public ByteBuf encode(Object value) {
 *             if (value == null) {
 *                 throw new RpcException(RpcStatus.INTERNAL, "A text cannot be null.");
 *             }
 *             return Unpooled.copiedBuffer((String) value, StandardCharsets.UTF_8);
 *         }
 *
 *         public Object decode(ByteBuf data) {
 *             return data.toString(StandardCharsets.UTF_8);
 *         }
 *
 *         public boolean readsEmpty() {
 *             return true;
 *         }
 *
 *     }
 *
 * }
 * </pre>
 *
 * @since 0.1.0
 */
public interface PayloadCodec {

	/**
	 * Return the MIME type that identifies this format in a connection or a request.
	 * @return the type, in lower case and without parameters; must not change
	 */
	String mimeType();

	/**
	 * Create a codec for a value that makes up the entire payload.
	 * @param type the type of the value, which is itself neither a type variable nor a
	 * wildcard
	 * @return a codec for values of that type
	 * @throws IllegalArgumentException if the format cannot represent the type. The
	 * message should explain the cause and the fix. The method then cannot be called in
	 * this format. If no format can represent it, the application fails to start with
	 * these messages
	 */
	ValueCodec value(Type type);

	/**
	 * Create a codec for an array of values that each have their own type. Such an array
	 * carries the arguments of a method with multiple parameters.
	 * <p>
	 * To allow parameters to be added and removed, decoding treats missing trailing
	 * values as null and ignores extra values. Null is converted to the default value of
	 * the type: zero or false for a primitive, empty for an {@code Optional}.
	 * @param types the type of each value, at least one
	 * @return a codec for an {@code Object[]} with one element per type
	 * @throws IllegalArgumentException if the format cannot represent the array. The
	 * message should explain the cause and the fix
	 */
	ValueCodec array(List<Type> types);

}
