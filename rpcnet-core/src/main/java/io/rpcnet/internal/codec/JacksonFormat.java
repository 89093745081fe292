package io.rpcnet.internal.codec;

import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.MapperConfig;

import io.rpcnet.internal.cbor.ChunkedOutput;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.OmittedValues;
import io.rpcnet.internal.codec.jackson.PageSizes;
import io.rpcnet.internal.codec.jackson.ProtobufJson.PackedTypes;
import io.rpcnet.internal.codec.jackson.SealedSerializers;
import io.rpcnet.internal.codec.jackson.UndeclaredClasses;
import io.rpcnet.internal.codec.jackson.UnknownFields;
import io.rpcnet.internal.codec.jackson.support.DeclaredType;

/**
 * A format of Jackson, shared by its codecs.
 *
 * @param mimeType the MIME type
 * @param mapper the mapper, whose settings define the format
 * @param check throws a {@link StreamReadException} for payloads that Jackson must not
 * parse
 * @param names what messages call the payloads
 * @param application the application's configuration
 * @param informed a mapper that also uses the application's module beans, to find out
 * whether one would help; the same mapper if there are none
 * @param http whether the call comes from the HTTP gateway
 */
record JacksonFormat(String mimeType, ObjectMapper mapper, Consumer<ByteBuf> check, PayloadNames names,
		ApplicationJackson application, Supplier<ObjectMapper> informed, boolean http) {

	private static final int MAX_COPIED_BYTES = ChunkedOutput.CHUNK;

	private static final String MODULE_BEAN = "it is supported only by a Jackson module bean. Set "
			+ "'rpcnet.serialization.apply-modules-and-views' to true, or add the module with an RpcMapperCustomizer";

	ObjectWriter writer(JavaType type) {
		ObjectWriter base = this.mapper.writer();
		ObjectWriter writer = guarded(this.names.result() ? base.withView(view(0, base.getConfig())) : base)
			.withAttribute(UnknownFields.CONTRACT, this.names.contract())
			.withAttribute(PackedTypes.ATTRIBUTE, this.application.packedTypes())
			.withAttribute(OmittedValues.WRITTEN, (this.http || this.names.isBuiltIn()) ? null : this.mapper)
			.withAttribute(FileTypes.BUDGET, this.application.maxFileBytes());
		// For a polymorphic type, Jackson drops a serializer that it has fetched early
		return DeclaredType.writer(
				SealedSerializers.handles(type) ? writer.without(SerializationFeature.EAGER_SERIALIZER_FETCH) : writer,
				type);
	}

	private ObjectWriter guarded(ObjectWriter writer) {
		PayloadListener listener = this.application.listener();
		if (listener == null || !this.names.isSent() || this.names.isBuiltIn()) {
			return writer;
		}
		Class<?> view = this.names.result() ? this.names.view(0) : null;
		// The details of an error may be of a class that no contract declares
		return UndeclaredClasses
			.guard(writer, this.names.method() != null,
					(type, actual) -> listener.objection(new Payload(this.names.route(), type,
							(actual != type) ? actual : null, view, this.names.client(), true, false, this.application,
							() -> new TypeInspector(this.mapper))));
	}

	/** Return the reader of the value with an index in the payload. */
	ObjectReader reader(JavaType type, int index) {
		ObjectReader reader = this.mapper.readerFor(type)
			.withAttribute(UnknownFields.CONTRACT, this.names.contract())
			.withAttribute(PackedTypes.ATTRIBUTE, this.application.packedTypes());
		PageSizes sizes = this.application.pageSizes();
		return this.names.result() ? reader : reader.withView(view(index, reader.getConfig()))
			.withAttribute(PageSizes.class, this.http ? sizes.overHttp() : sizes);
	}

	/** Return the view of a value, or else the default view of the mapper. */
	private @Nullable Class<?> view(int index, MapperConfig<?> config) {
		Class<?> declared = this.application.appliesViews() ? this.names.view(index) : null;
		return (declared != null) ? declared : config.getActiveView();
	}

	JacksonFormat with(ObjectMapper other) {
		return new JacksonFormat(this.mimeType, other, this.check, this.names, this.application, this.informed,
				this.http);
	}

	JacksonFormat with(PayloadNames names) {
		return new JacksonFormat(this.mimeType, this.mapper, this.check, names, this.application, this.informed,
				this.http);
	}

	JacksonFormat overHttp() {
		return new JacksonFormat(this.mimeType, this.mapper, this.check, this.names, this.application, this.informed,
				true);
	}

	JsonParser parser(ByteBuf data) {
		this.check.accept(data);
		if (!data.hasArray() && data.readableBytes() > MAX_COPIED_BYTES) {
			return this.mapper.createParser(stream(data));
		}
		if (data.hasArray()) {
			return this.mapper.createParser(data.array(), data.arrayOffset() + data.readerIndex(),
					data.readableBytes());
		}
		return this.mapper.createParser(ByteBufUtil.getBytes(data));
	}

	/** Return a parser that neither copies the payload nor looks for repeated keys. */
	JsonParser scanningParser(ByteBuf data) {
		this.check.accept(data);
		return this.mapper.reader().without(StreamReadFeature.STRICT_DUPLICATE_DETECTION).createParser(stream(data));
	}

	private static InputStream stream(ByteBuf data) {
		return new ByteBufInputStream(data.duplicate());
	}

	/**
	 * Find out why no value of the given types can be read or written.
	 * @param reading whether to read rather than to write
	 * @return a sentence that states why, or null if values can be read or written
	 */
	@Nullable String obstacle(List<JavaType> types, boolean reading) {
		for (JavaType type : types) {
			String why = why(this.mapper, type, reading);
			if (why != null) {
				return (reading ? "The receiver cannot read %s from %s: %s." : "The sender cannot write %s as %s: %s.")
					.formatted(display(type), this.mimeType, isKnownToBean(type, reading) ? MODULE_BEAN : why);
			}
		}
		return null;
	}

	private static @Nullable String why(ObjectMapper mapper, JavaType type, boolean reading) {
		try {
			return reading ? UnusableTypes.whyUnreadable(mapper, type) : UnusableTypes.whyUnwritable(mapper, type);
		}
		catch (LinkageError ex) {
			// See JacksonInternals
			return null;
		}
	}

	private boolean isKnownToBean(JavaType type, boolean reading) {
		ObjectMapper informed = this.informed.get();
		return informed != this.mapper && why(informed, type, reading) == null;
	}

	static String display(JavaType type) {
		if (type.isArrayType()) {
			return display(type.getContentType()) + "[]";
		}
		String name = ClassUtils.getShortName(type.getRawClass());
		List<JavaType> parameters = type.getBindings().getTypeParameters();
		return parameters.isEmpty() ? name
				: parameters.stream().map(JacksonFormat::display).collect(Collectors.joining(", ", name + "<", ">"));
	}

}
