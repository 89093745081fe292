package io.rpcnet.internal.codec.jackson;

import java.util.List;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TSFBuilder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.ConstructorDetector;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.type.LogicalType;

import io.rpcnet.internal.codec.stream.BoundedNamesJsonFactory;
import io.rpcnet.internal.codec.stream.ExtendedCborFactory;
import io.rpcnet.internal.codec.stream.JacksonBuffers;
import io.rpcnet.internal.codec.stream.WellFormedText;
import io.rpcnet.internal.shaded.cbor.CBORFactory;
import io.rpcnet.internal.shaded.cbor.CBORMapper;
import io.rpcnet.internal.shaded.cbor.CBORReadFeature;
import io.rpcnet.internal.shaded.cbor.CBORWriteFeature;

/**
 * Creates the mappers of CBOR and JSON. Their settings define how values are sent, and do
 * not depend on the application's own mapper, which is for HTTP.
 */
public final class JacksonMappers {

	public static final int MAX_DEPTH = 200;

	private JacksonMappers() {
	}

	public static ObjectMapper cbor(List<JacksonModule> modules) {
		// Writes half of a surrogate pair as U+FFFD
		CBORFactory factory = new ExtendedCborFactory(
				bounded(CBORFactory.builder()).enable(CBORWriteFeature.LENIENT_UTF_ENCODING));
		// JavaScript clients send undefined fields, which count as missing
		CBORMapper.Builder builder = CBORMapper.builder(factory)
			.disable(CBORReadFeature.READ_UNDEFINED_AS_EMBEDDED_OBJECT);
		// A receiver that declares another type could not tell a UUID from other bytes
		builder.withConfigOverride(UUID.class,
				(uuid) -> uuid.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)));
		PayloadModule payloads = new PayloadModule();
		payloads.addSerializer(new TextSerializer());
		payloads.addSerializer(Long.class, new UntypedLongSerializer());
		return configured(builder, modules, payloads).build();
	}

	public static ObjectMapper json(List<JacksonModule> modules) {
		JsonFactory factory = new BoundedNamesJsonFactory(
				bounded(JsonFactory.builder()).addDecorator(new WellFormedText()));
		return configured(JsonMapper.builder(factory), modules, new PayloadModule()).build();
	}

	/**
	 * Find the modules that are named in {@code META-INF/services}. This reads files.
	 */
	public static List<JacksonModule> findModules() {
		return MapperBuilder.findModules(ClassUtils.getDefaultClassLoader());
	}

	private static <B extends TSFBuilder<?, B>> B bounded(B factory) {
		// Strings need no limit: the transport limits the size of a payload
		return factory.recyclerPool(JacksonBuffers.SHARED)
			.streamReadConstraints(StreamReadConstraints.builder()
				.maxNestingDepth(MAX_DEPTH)
				.maxStringLength(Integer.MAX_VALUE)
				.build())
			.streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
	}

	// Jackson would read an empty string as 0 or false
	private static void requireContent(MutableCoercionConfig scalar) {
		scalar.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail);
	}

	private static <M extends ObjectMapper, B extends MapperBuilder<M, B>> B configured(B builder,
			List<JacksonModule> modules, SimpleModule payloads) {
		// Later modules take precedence, and their modifiers
		// see Jackson's own serializers
		return builder.addModule(payloads)
			.addModules(modules)
			.annotationIntrospector(new SealedTypeIntrospector())
			.polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder().build())
			.accessorNaming(new FieldNames())
			// Another constructor would compute the values of its fields a second time
			.constructorDetector(ConstructorDetector.DEFAULT.withAllowImplicitWithDefaultConstructor(false))
			// PayloadModule makes this harmless for getters that compute a collection
			.enable(MapperFeature.USE_GETTERS_AS_SETTERS)
			.addHandler(new UnknownFields())
			.addHandler(new MissingConstantHandler())
			.withCoercionConfig(LogicalType.Integer, JacksonMappers::requireContent)
			.withCoercionConfig(LogicalType.Float, JacksonMappers::requireContent)
			.withCoercionConfig(LogicalType.Boolean, JacksonMappers::requireContent)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
			.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
			.enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE, EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
			// A time keeps the offset and the zone that it was sent with
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE, DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
	}

	/**
	 * With its own one, Jackson uses special serializers for lists, which have no shape.
	 */
	private static final class TextSerializer extends StdScalarSerializer<String> {

		private TextSerializer() {
			super(String.class);
		}

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			generator.writeString(value);
		}

	}

}
