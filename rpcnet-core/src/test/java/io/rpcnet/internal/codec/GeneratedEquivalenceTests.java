package io.rpcnet.internal.codec;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.ResolvableType;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.ext.javatime.ser.LocalDateSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.ValueCodec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that shapes give Jackson's bytes, values and errors for generated classes with
 * random annotations, and with mappers that applications have configured.
 */
class GeneratedEquivalenceTests {

	private static final List<String> OF_CLASSES = List.of("@JsonInclude(JsonInclude.Include.NON_NULL)",
			"@JsonPropertyOrder(alphabetic = true)", "@JsonIgnoreProperties({ \"name\", \"count\" })",
			"@JsonIgnoreProperties(value = { \"x\", \"value\" }, allowGetters = true)",
			"@JsonIncludeProperties({ \"name\", \"x\" })", "@JsonFormat(shape = JsonFormat.Shape.ARRAY)",
			"@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)",
			"@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = \"kind\", visible = true)",
			"@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)",
			"@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)",
			"@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)");

	private static final List<String> OF_PROPERTIES = List.of("@JsonIgnore", "@JsonAlias(\"name\")", "@JsonUnwrapped",
			"@JsonFormat(shape = JsonFormat.Shape.STRING)", "@JsonFormat(shape = JsonFormat.Shape.NUMBER)",
			"@JsonFormat(pattern = \"YYYY-MM-dd\")", "@JsonFormat(timezone = \"Asia/Tokyo\")",
			"@JsonFormat(with = JsonFormat.Feature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)",
			"@JsonFormat(with = JsonFormat.Feature.WRITE_SORTED_MAP_ENTRIES)",
			"@JsonInclude(JsonInclude.Include.NON_EMPTY)", "@JsonInclude(JsonInclude.Include.NON_DEFAULT)",
			"@JsonInclude(content = JsonInclude.Include.NON_NULL)", "@JsonSetter(nulls = Nulls.SKIP)",
			"@JsonSetter(nulls = Nulls.FAIL)", "@JsonSetter(nulls = Nulls.AS_EMPTY)",
			"@JsonSetter(contentNulls = Nulls.SKIP)", "@JsonSetter(contentNulls = Nulls.FAIL)",
			"@JsonProperty(required = true)", "@JsonProperty(access = JsonProperty.Access.READ_ONLY)",
			"@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)", "@JsonMerge", "@JsonView(String.class)",
			"@JsonIgnoreProperties({ \"name\", \"text 1\" })", "@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)",
			"@JsonSerialize(using = tools.jackson.databind.ser.std.ToStringSerializer.class)",
			"@JsonSerialize(typing = JsonSerialize.Typing.STATIC)");

	private static final Pattern CLASS = Pattern.compile("(?m)^(?=public (static|record))");

	/** A getter, a public field, or the first component of a record. */
	private static final Pattern PROPERTY = Pattern
		.compile("(?<!\\) )(?=public [^(){};]+( (get|is)\\w+\\(\\)|;))|(?<=record \\w{1,20}\\()");

	private static final List<RpcMapperCustomizer> CONFIGURATIONS = List.of(
			(builder) -> builder.addModule(new SimpleModule("unrelated")),
			(builder) -> builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
				.changeDefaultPropertyInclusion((rule) -> rule.withValueInclusion(Include.NON_EMPTY))
				.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
				.enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE),
			(builder) -> builder
				.addModule(new SimpleModule().addSerializer(String.class, new Mask())
					.addDeserializer(String.class, new Trimmer())
					.addSerializer(Long.class, ToStringSerializer.instance)
					.addSerializer(LocalDate.class, new LocalDateSerializer(DateTimeFormatter.ofPattern("YYYY-MM-dd"))))
				.enable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE),
			(builder) -> builder
				.enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES, MapperFeature.USE_STATIC_TYPING)
				.withConfigOverride(List.class,
						(list) -> list.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
				.withConfigOverride(Boolean.class,
						(flag) -> flag.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.NUMBER))));

	@TempDir
	private Path folder;

	@Test
	void shapesDoWhatJacksonDoes() throws IOException {
		compare(1, 1);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 4, 7 })
	void shapesOfMoreClassesDoWhatJacksonDoes(int seed) throws IOException {
		compare(seed, 4);
	}

	private void compare(int seed, int perKind) throws IOException {
		Random random = new Random(seed);
		// A random default would differ between two readings
		List<Class<?>> classes = RandomClasses.make(random, perKind, this.folder, (source) -> annotate(
				annotate(source.replace("UUID.randomUUID()", "new UUID(1, 2)"), PROPERTY, OF_PROPERTIES, random), CLASS,
				OF_CLASSES, random));
		RandomObjects objects = new RandomObjects(random, classes, true);
		int decoded = 0;
		for (JacksonPayloadCodec format : List.of(Format.cbor(),
				Format.cbor(CONFIGURATIONS.get(seed % CONFIGURATIONS.size())))) {
			for (Class<?> type : classes) {
				boolean listed = random.nextBoolean();
				ValueCodec codec = codec(format,
						listed ? ResolvableType.forClassWithGenerics(List.class, type).getType() : type);
				for (int i = 0; codec != null && i < 5; i++) {
					decoded += compare(codec,
							listed ? List.of(objects.make(type), objects.make(type)) : objects.make(type), random);
				}
			}
		}
		assertThat(decoded).as("payloads without errors").isGreaterThan(3 * classes.size());
	}

	private static int compare(ValueCodec codec, Object value, Random random) {
		byte[] bytes = Outcomes.assertSameEncoding(codec, value);
		if (bytes == null) {
			return 0;
		}
		for (int i = 0; i < 10; i++) {
			Outcomes.assertSameDecoding(codec, Outcomes.damaged(bytes, random));
		}
		for (byte[] renamed : renamed(bytes)) {
			Outcomes.assertSameDecoding(codec, renamed);
		}
		return Outcomes.assertSameDecoding(codec, bytes).startsWith("INVALID_ARGUMENT") ? 0 : 1;
	}

	/** Return a payload with each of some names changed, as another version sends it. */
	private static List<byte[]> renamed(byte[] bytes) {
		String text = new String(bytes, StandardCharsets.ISO_8859_1);
		return Stream.of("count", "value", "name")
			.filter(text::contains)
			.map((name) -> text.replace(name, name.toUpperCase(Locale.ROOT)).getBytes(StandardCharsets.ISO_8859_1))
			.toList();
	}

	private static @Nullable ValueCodec codec(JacksonPayloadCodec format, Type type) {
		try {
			return format.value(type);
		}
		catch (RuntimeException ex) {
			// RpcNet or Jackson rejects these annotations at startup
			return null;
		}
	}

	private static String annotate(String source, Pattern places, List<String> annotations, Random random) {
		return places.matcher(source)
			.replaceAll((place) -> (random.nextInt(4) > 0) ? ""
					: Matcher.quoteReplacement(annotations.get(random.nextInt(annotations.size())) + " "));
	}

	private static final class Mask extends ValueSerializer<String> {

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			generator.writeString("name".equals(generator.streamWriteContext().currentName()) ? "***" : value);
		}

	}

	private static final class Trimmer extends ValueDeserializer<String> {

		@Override
		public String deserialize(JsonParser parser, DeserializationContext context) {
			return parser.currentName() + parser.readValueAsTree().toString().trim();
		}

	}

}
