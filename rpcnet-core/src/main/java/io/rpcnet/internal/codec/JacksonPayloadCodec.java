package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborArrayCodec;
import io.rpcnet.internal.cbor.CborShape;
import io.rpcnet.internal.cbor.CborValueCodec;

/**
 * CBOR or JSON, written and read by Jackson. Unknown fields are ignored, and missing ones
 * get the default value of their type. Simple types in CBOR bypass Jackson, as described
 * at {@link CborShape}.
 *
 * @see "RFC 8949, Concise Binary Object Representation"
 * @see "RFC 8259, The JavaScript Object Notation"
 */
public record JacksonPayloadCodec(JacksonFormat format, TypeInspector inspector, LostContent lostContent,
		List<JacksonModule> modules, Supplier<List<JacksonModule>> beans) implements DefaultFormat {

	private static JacksonPayloadCodec of(String mimeType, ObjectMapper mapper, List<JacksonModule> modules,
			Supplier<List<JacksonModule>> beans, Consumer<ByteBuf> check) {
		JacksonFormat format = new JacksonFormat(mimeType, mapper, check, PayloadNames.NONE,
				new Lazy<>(() -> informed(mapper, beans)));
		return new JacksonPayloadCodec(format, new TypeInspector(mapper), new LostContent(mapper), modules, beans);
	}

	private static ObjectMapper informed(ObjectMapper mapper, Supplier<List<JacksonModule>> beans) {
		try {
			List<JacksonModule> found = beans.get();
			return found.isEmpty() ? mapper : mapper.rebuild().addModules(found).build();
		}
		catch (RuntimeException ex) {
			// A bean may need what is being created now. It would only improve a message
			return mapper;
		}
	}

	/**
	 * Create the CBOR format.
	 * @param modules the modules that it uses
	 * @param beans finds modules that are beans, which it does not use, although the
	 * application may expect it
	 */
	static JacksonPayloadCodec cbor(List<JacksonModule> modules, Supplier<List<JacksonModule>> beans) {
		return of(PayloadCodecs.CBOR, JacksonMappers.cbor(modules), modules, beans, CborTags::requireFew);
	}

	/**
	 * Create the JSON format with the same modules. Finding them again would read files.
	 */
	JacksonPayloadCodec asJson() {
		return of(PayloadCodecs.JSON, JacksonMappers.json(this.modules), this.modules, this.beans, (data) -> {
		});
	}

	/** Return this format with the checks of {@link StrictValues}. */
	JacksonPayloadCodec strict() {
		JacksonFormat strict = new JacksonFormat(mimeType(), StrictValues.mapper(mapper()), this.format.check(),
				this.format.names(), this.format.informed());
		return new JacksonPayloadCodec(strict, this.inspector, this.lostContent, this.modules, this.beans);
	}

	@Override
	public JacksonPayloadCodec with(PayloadNames names) {
		return new JacksonPayloadCodec(this.format.with(names), this.inspector, this.lostContent, this.modules,
				this.beans);
	}

	@Override
	public void prepare() {
		this.lostContent.check();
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
		JavaType inspected = inspected(type);
		CborShape shape = shape(inspected);
		return (shape != null)
				? new CborValueCodec(shape, new Lazy<>(() -> new JacksonValueCodec(this.format, inspected)))
				: new JacksonValueCodec(this.format, inspected);
	}

	/**
	 * Create a codec that uses Jackson alone.
	 * @param type the type, which is known to be representable
	 */
	ValueCodec ownValue(Type type) {
		return new JacksonValueCodec(this.format, mapper().constructType(type));
	}

	/**
	 * Create a codec for an array that uses Jackson alone.
	 * @param types the types, which are known to be representable
	 */
	ValueCodec ownArray(List<Type> types) {
		return new JacksonArrayCodec(this.format, types.stream().map(mapper()::constructType).toList());
	}

	@Override
	public ValueCodec array(List<Type> types) {
		List<JavaType> inspected = types.stream().map(this::inspected).toList();
		ValueCodec simple = CborArrayCodec.of(inspected, this::shape,
				new Lazy<>(() -> new JacksonArrayCodec(this.format, inspected)));
		return (simple != null) ? simple : new JacksonArrayCodec(this.format, inspected);
	}

	private @Nullable CborShape shape(JavaType type) {
		return mimeType().equals(PayloadCodecs.CBOR) ? JacksonShapeFinder.find(mapper(), type) : null;
	}

	private JavaType inspected(Type type) {
		JavaType constructed = this.format.mapper().constructType(type);
		this.lostContent.add(this.inspector.inspect(constructed));
		return constructed;
	}

}
