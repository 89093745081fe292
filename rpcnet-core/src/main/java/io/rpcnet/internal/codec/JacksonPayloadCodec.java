package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborValueCodec;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.JacksonMappers;
import io.rpcnet.internal.codec.jackson.StrictValues;
import io.rpcnet.internal.codec.shape.JacksonShapes;
import io.rpcnet.internal.codec.stream.CborTags;
import io.rpcnet.internal.lifecycle.Lazy;

/**
 * CBOR or JSON, written and read by Jackson. Unknown fields are ignored, and missing ones
 * get the default value of their type. In CBOR, {@link JacksonShapes} do most of the
 * work.
 *
 * @see "RFC 8949, Concise Binary Object Representation"
 * @see "RFC 8259, The JavaScript Object Notation"
 */
public record JacksonPayloadCodec(JacksonFormat format, TypeInspector inspector, List<JacksonModule> modules,
		ObjectMapper standard) implements DefaultFormat {

	private static JacksonPayloadCodec of(String mimeType, ObjectMapper standard, List<JacksonModule> modules,
			ApplicationJackson application, Consumer<ByteBuf> check) {
		ObjectMapper mapper = application.customize(standard);
		JacksonFormat format = new JacksonFormat(mimeType, mapper, check, PayloadNames.NONE, application,
				new Lazy<>(() -> application.withModuleBeans(mapper)), false);
		return new JacksonPayloadCodec(format, new TypeInspector(mapper), modules, standard);
	}

	/**
	 * Create the CBOR format.
	 * @param modules the modules on the classpath
	 */
	static JacksonPayloadCodec cbor(List<JacksonModule> modules, ApplicationJackson application) {
		return of(PayloadCodecs.CBOR, JacksonMappers.cbor(modules), modules, application, CborTags::check);
	}

	/**
	 * Create the JSON format with the same modules. Finding them again would read files.
	 */
	JacksonPayloadCodec asJson() {
		return of(PayloadCodecs.JSON, JacksonMappers.json(this.modules), this.modules, this.format.application(),
				(data) -> {
				});
	}

	/** Return this format with the checks of {@link StrictValues}. */
	JacksonPayloadCodec strict() {
		return with(this.format.with(StrictValues.mapper(mapper())));
	}

	/** Return this format with the limits for calls over HTTP. */
	JacksonPayloadCodec overHttp() {
		return with(this.format.overHttp());
	}

	private JacksonPayloadCodec with(JacksonFormat other) {
		return new JacksonPayloadCodec(other, this.inspector, this.modules, this.standard);
	}

	@Override
	public JacksonPayloadCodec with(PayloadNames names) {
		// Other nodes and the CLI do not have the application's configuration
		return with((names.isBuiltIn() ? this.format.with(this.standard) : this.format).with(names));
	}

	@Override
	public DefaultFormat withMessages() {
		return new JacksonPayloadCodec(this.format, this.inspector.withMessages(), this.modules, this.standard);
	}

	ObjectMapper mapper() {
		return this.format.mapper();
	}

	@Override
	public String mimeType() {
		return this.format.mimeType();
	}

	@Override
	public ValueCodec value(Type type) {
		Set<JavaType> content = new HashSet<>();
		JavaType inspected = inspected(type, content);
		return fastest(new JacksonValueCodec(this.format, inspected, hasFiles(content)));
	}

	/**
	 * Create a codec that uses Jackson alone.
	 * @param type the type, which is known to be representable
	 */
	ValueCodec ownValue(Type type) {
		return new JacksonValueCodec(this.format, mapper().constructType(type), false);
	}

	/**
	 * Create a codec for an array that uses Jackson alone.
	 * @param types the types, which are known to be representable
	 */
	ValueCodec ownArray(List<? extends Type> types) {
		return new JacksonArrayCodec(this.format, types.stream().map(mapper()::constructType).toList(), false);
	}

	@Override
	public ValueCodec array(List<Type> types) {
		Set<JavaType> content = new HashSet<>();
		List<JavaType> inspected = types.stream().map((type) -> inspected(type, content)).toList();
		return fastest(new JacksonArrayCodec(this.format, inspected, hasFiles(content)));
	}

	private static boolean hasFiles(Set<JavaType> content) {
		return content.stream().map(JavaType::getRawClass).anyMatch(FileTypes::isFile);
	}

	// A file must not be read again after a failure
	private ValueCodec fastest(JacksonCodec codec) {
		boolean shaped = mimeType().equals(PayloadCodecs.CBOR) && !codec.readsFiles
				&& JacksonShapes.support(mapper(), this.standard);
		return shaped ? new CborValueCodec(codec.shape(), codec) : codec;
	}

	private JavaType inspected(Type type, Set<JavaType> content) {
		JavaType constructed = this.format.mapper().constructType(type);
		if (!this.format.names().isBuiltIn()) {
			content.addAll(this.inspector.inspect(constructed));
		}
		return constructed;
	}

}
