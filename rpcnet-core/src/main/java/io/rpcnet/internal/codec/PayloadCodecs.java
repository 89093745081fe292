package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeType;
import org.springframework.util.MimeTypeUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.exc.MismatchedInputException;

import io.rpcnet.RpcException;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.codec.jackson.JacksonMappers;
import io.rpcnet.internal.codec.jackson.StrictValues;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.NettyThreadLocals;

/**
 * Collects the payload formats of an application, and finds them by MIME type.
 */
public final class PayloadCodecs {

	/** The MIME type of CBOR, the default for connections. */
	public static final String CBOR = "application/cbor";

	/** The MIME type of JSON. */
	public static final String JSON = "application/json";

	/**
	 * The MIME type of JSON that is read with the checks of {@link StrictValues}.
	 */
	public static final String STRICT_JSON = JSON + ";strict=true";

	/** The MIME type that the HTTP gateway sends instead, if it is lenient. */
	public static final String LENIENT_JSON = JSON + ";strict=false";

	/** The MIME type of protobuf messages. */
	public static final String PROTOBUF = "application/protobuf";

	static final boolean PROTOBUF_PRESENT = ClassUtils.isPresent("com.google.protobuf.MessageLite",
			PayloadCodecs.class.getClassLoader());

	// RSocket has 7 bits for the length. The characters are from RFC 6838
	private static final Pattern MIME_TYPE = Pattern
		.compile("(?=.{1,127}$)[a-z0-9][a-z0-9!#$&^_.+-]*/[a-z0-9][a-z0-9!#$&^_.+-]*");

	// The names that Spring and the well-known MIME types of RSocket use
	private static final Pattern OTHER_PROTOBUF = Pattern
		.compile("application/(x-protobuf|.+\\+x-protobuf|vnd\\.google\\.protobuf)");

	static {
		NettyThreadLocals.initializeBuffers();
	}

	private PayloadCodecs() {
	}

	/**
	 * Find the format for a MIME type, in any case and with any parameters.
	 * @param mimeType the MIME type that a connection, a request or a property names
	 * @param formats the MIME types of the available formats
	 * @return one of the available types, or null
	 * @throws IllegalArgumentException if the MIME type names a charset other than UTF-8
	 */
	public static @Nullable String find(String mimeType, Collection<String> formats) {
		MimeType parsed;
		try {
			parsed = MimeTypeUtils.parseMimeType(mimeType);
		}
		catch (InvalidMimeTypeException ex) {
			return null;
		}
		String name = parsed.getType() + "/" + parsed.getSubtype();
		String format = (!formats.contains(name) && OTHER_PROTOBUF.matcher(name).matches()) ? PROTOBUF : name;
		if (!formats.contains(format)) {
			return null;
		}
		Assert.isTrue(parsed.getCharset() == null || parsed.getCharset() == StandardCharsets.UTF_8,
				"Its charset must be UTF-8.");
		return format;
	}

	/**
	 * Return whether a value that is a whole payload is sent as raw bytes in every
	 * format.
	 * @param type the type of the value
	 * @return whether it is {@code byte[]}, {@code ByteBuffer} or {@code ByteBuf}
	 */
	public static boolean isRaw(Type type) {
		return type == byte[].class || type == ByteBuffer.class || type == ByteBuf.class;
	}

	/**
	 * Return whether a type is a protobuf message.
	 * @param type the type
	 * @return whether it is one; false if protobuf is not on the classpath
	 */
	public static boolean isMessage(Type type) {
		return PROTOBUF_PRESENT && type instanceof Class<?> raw && ProtobufPayloadCodec.isMessage(raw);
	}

	/**
	 * Find the exception that made encoding or decoding a value fail, for the log.
	 * @param failure the failure of a codec
	 * @return the exception of a getter, a constructor or an application's codec, or
	 * null. Exceptions of Jackson itself are left out, because they may quote the payload
	 */
	public static @Nullable Throwable thrownByValue(RpcException failure) {
		Throwable cause = failure.getCause();
		while (cause instanceof JacksonException) {
			// Their causes come from the JDK and quote what it could not parse
			boolean ofPayload = cause instanceof MismatchedInputException || cause instanceof JacksonIOException;
			cause = ofPayload ? null : cause.getCause();
		}
		return cause;
	}

	/**
	 * Create a mapper that writes JSON by the rules of the default formats. It serves to
	 * describe the payloads.
	 * @return the mapper
	 */
	public static ObjectMapper jsonMapper() {
		return JacksonMappers.json(JacksonMappers.findModules());
	}

	/**
	 * Return the classes that the CBOR and JSON payloads of some types contain, at any
	 * depth.
	 */
	public static Stream<Class<?>> classesIn(Stream<Type> types) {
		TypeInspector inspector = new TypeInspector(jsonMapper());
		return types.distinct().flatMap(inspector::classesIn);
	}

	/**
	 * Prepare on another thread what formats need for some payloads and did not load at
	 * startup. Otherwise the first such payload would load it on an event loop.
	 * @param codecs the formats
	 */
	public static void prepareAside(List<PayloadCodec> codecs) {
		RpcThreads.ofStartingApplication().named("rpcnet-formats").newThread(() -> codecs.forEach((codec) -> {
			if (codec instanceof DefaultFormat format) {
				format.prepare();
			}
		})).start();
	}

	/**
	 * Add an application's own formats to the default ones. A format with the MIME type
	 * of a default one replaces it.
	 * @param own the application's formats
	 * @return the formats, the default ones first
	 * @throws FailureAnalyzedException if a MIME type is invalid, or if two of the
	 * application's formats have the same MIME type
	 */
	public static List<PayloadCodec> with(List<PayloadCodec> own) {
		return with(own, ApplicationJackson.none());
	}

	/**
	 * Add an application's own formats to the default ones.
	 * @param own the application's formats
	 * @param application the application's configuration of Jackson
	 * @return the formats, the default ones first
	 * @throws FailureAnalyzedException if a MIME type is invalid, or if two of the
	 * application's formats have the same MIME type
	 */
	public static List<PayloadCodec> with(List<PayloadCodec> own, ApplicationJackson application) {
		Map<String, PayloadCodec> added = new LinkedHashMap<>();
		own.forEach((codec) -> add(added, codec));
		CborPayloadCodec cbor = CborPayloadCodec.of(application);
		Map<String, PayloadCodec> merged = new LinkedHashMap<>();
		merged.put(CBOR, cbor);
		Lazy<JacksonPayloadCodec> json = new Lazy<>(() -> cbor.jackson().get().asJson());
		merged.put(JSON, new LazyFormat(JSON, json, new Lazy<>(() -> json.get().strict()), cbor));
		if (PROTOBUF_PRESENT) {
			merged.put(PROTOBUF, new ProtobufPayloadCodec());
		}
		merged.putAll(added);
		return List.copyOf(merged.values());
	}

	private static void add(Map<String, PayloadCodec> added, PayloadCodec codec) {
		String mimeType = codec.mimeType();
		if (!MIME_TYPE.matcher(mimeType).matches()) {
			throw new FailureAnalyzedException(
					"The PayloadCodec %s has the MIME type '%s', which a connection cannot use."
						.formatted(codec.getClass().getName(), mimeType),
					"Return at most 127 characters in lower case, without parameters, such as 'application/x-thing'.");
		}
		PayloadCodec other = added.putIfAbsent(mimeType, codec);
		if (other != null) {
			throw new FailureAnalyzedException(
					"Both %s and %s are a PayloadCodec for '%s'. A MIME type can have only one codec."
						.formatted(other.getClass().getName(), codec.getClass().getName(), mimeType),
					"Remove one of the two beans, or give it another MIME type.");
		}
	}

}
