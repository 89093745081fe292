package io.rpcnet.internal.check.payload;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.http.support.JacksonHandlerInstantiator;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.ToStringSerializer;

import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.MethodErrors;
import io.rpcnet.internal.codec.PayloadCodecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link HiddenFields}.
 */
class HiddenFieldsTests {

	private static final JacksonModule HIDING = new SimpleModule().setMixInAnnotation(Customer.class,
			WithoutHash.class);

	private static final Customer ADA = new Customer("Ada", "5f4d", 1, List.of());

	@ParameterizedTest
	@MethodSource("hidingModules")
	void hiddenValueIsAnErrorUntilTheApplicationChooses(JacksonModule module) {
		JsonMapper http = JsonMapper.builder().addModule(module).build();
		for (CheckedFormats application : List.of(new CheckedFormats(module), new CheckedFormats(module, http))) {
			assertThat(application.check(Shop.class, "customers", false))
				.startsWith("ERROR Calls to 'Shop.customers' include")
				.contains(Customer.class.getName(), "apply-modules-and-views' to true", "Set the property to false");
		}
		for (boolean apply : List.of(true, false)) {
			assertThat(new CheckedFormats(module, http, choice(apply)).check(Shop.class, "customers", false)).isEmpty();
		}
	}

	static Stream<JacksonModule> hidingModules() {
		return Stream.of(HIDING, new SimpleModule().setMixInAnnotation(Customer.class, MaskedCards.class),
				new SimpleModule().setMixInAnnotation(Customer.class, FilteredHash.class),
				new SimpleModule().addSerializer(Customer.class, new Mask()),
				new SimpleModule().addSerializer(String.class, new Mask()),
				changing("passwordHash", MaskingWriter::new), changing("passwordHash", HiddenFieldsTests::masked),
				changing("salary", HiddenFieldsTests::masked));
	}

	@Test
	void mapperThatTheModulesDoNotExplainNeedsACustomizer() {
		assertThat(new CheckedFormats(JsonMapper.builder().addModule(HIDING).build(), choice(true)).check(Shop.class,
				"customers", false))
			.contains("ERROR", "[passwordHash]", "RpcMapperCustomizer");
	}

	@ParameterizedTest
	@CsvSource({ "offer, the fields [cost]", "change, can set the fields [cost]" })
	void viewIsAnErrorUntilItApplies(String method, String message) {
		assertThat(new CheckedFormats(new JsonMapper()).check(Shop.class, method, false)).contains("ERROR", message);
		assertThat(new CheckedFormats(new JsonMapper(), choice(true)).check(Shop.class, method, false)).isEmpty();
	}

	@Test
	void defaultViewIsAnErrorUntilACustomizerSetsIt() {
		JsonMapper http = JsonMapper.builder().defaultSerializationView(Shop.class).build();
		assertThat(new CheckedFormats(http, choice(true)).check(Shop.class, "anyOffer", false)).contains("ERROR",
				"the fields [cost]", "RpcMapperCustomizer");
		CheckedFormats application = new CheckedFormats(http,
				(RpcMapperCustomizer) (builder) -> builder.defaultSerializationView(Shop.class));
		ValueCodec result = application.method(Shop.class, "anyOffer", false).find(PayloadCodecs.CBOR).result();
		assertThat(application.start()).isEmpty();
		assertThat(result.decode(result.encode(new Offer(100, 37)))).isEqualTo(new Offer(100, null));
	}

	@Test
	void serializerThatNeedsBeansIsAnErrorUntilItGetsThem() {
		try (AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext(Mask.class)) {
			JsonMapper http = JsonMapper.builder()
				.handlerInstantiator(new JacksonHandlerInstantiator(beans.getAutowireCapableBeanFactory()))
				.build();
			assertThat(new CheckedFormats(http).check(Shop.class, "login", false)).contains("ERROR", "[password]");
			CheckedFormats application = new CheckedFormats(http, choice(true));
			ValueCodec result = application.method(Shop.class, "login", false).find(PayloadCodecs.CBOR).result();
			assertThat(application.start()).isEmpty();
			assertThat(result.decode(result.encode(new Login("5f4d")))).isEqualTo(new Login("***"));
		}
	}

	@Test
	void propertyOfAnUndeclaredErrorIsNotSent() {
		CheckedFormats application = new CheckedFormats(HIDING);
		MethodErrors errors = application.method(Shop.class, "user", false).errors();
		application.start();
		assertThatRuntimeException().isThrownBy(() -> errors.details().json(errors.encodeUndeclared(new Taken())))
			.withMessageContaining("[passwordHash]");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void namesInclusionAndFormatsAreNoFinding(boolean client) {
		JsonMapper http = JsonMapper.builder()
			.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
			.changeDefaultPropertyInclusion((all) -> all.withValueInclusion(JsonInclude.Include.NON_EMPTY))
			.addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance)
				.addSerializer(BigDecimal.class, new Mask())
				.addSerializer(LocalDate.class, new Mask()))
			.build();
		assertThat(new CheckedFormats(http).check(Shop.class, "echo", client)).isEmpty();
	}

	@Test
	void onlyValueOfAnObjectIsNoFinding() {
		JsonMapper http = JsonMapper.builder().addMixIn(Code.class, AsName.class).build();
		assertThat(new CheckedFormats(http).check(Shop.class, "code", false)).isEmpty();
	}

	@Test
	void onlyValueHidesTheOtherFields() {
		JsonMapper http = JsonMapper.builder().addMixIn(Customer.class, AsName.class).build();
		assertThat(new CheckedFormats(http).check(Shop.class, "customers", false)).contains("ERROR",
				"the fields [cards, passwordHash, salary]");
	}

	@ParameterizedTest
	@CsvSource({ "code, name", "wrapped, customer" })
	void maskedOnlyValueIsAnError(String method, String field) {
		JsonMapper http = JsonMapper.builder()
			.addMixIn(Code.class, AsMaskedName.class)
			.addMixIn(Wrapped.class, MaskedContent.class)
			.build();
		assertThat(new CheckedFormats(http).check(Shop.class, method, false)).contains("ERROR", "[" + field + "]");
	}

	@Test
	void hiddenFieldInsideAnOnlyValueIsAnError() {
		assertThat(new CheckedFormats(HIDING).check(Shop.class, "wrapped", false)).contains("ERROR", "[passwordHash]");
	}

	@ParameterizedTest
	@ValueSource(classes = { ReadOnlyRole.class, OutputRole.class, ConvertedRole.class })
	void protectedInputIsAnError(Class<?> mixin) {
		JsonMapper http = JsonMapper.builder().addMixIn(User.class, mixin).addMixIn(Member.class, mixin).build();
		assertThat(new CheckedFormats(http).check(Shop.class, "save", false)).contains(
				"ERROR Callers of 'Shop.save' can set the fields [role] of " + User.class.getName(),
				"can set the fields [role] of " + Member.class.getName());
	}

	@ParameterizedTest
	@ValueSource(classes = { String.class, Member.class })
	@SuppressWarnings("unchecked")
	void deserializerOfTheApplicationIsAnError(Class<?> type) {
		JacksonModule module = new SimpleModule().addDeserializer((Class<Object>) type, new Sanitizer());
		assertThat(new CheckedFormats(module).check(Shop.class, "save", false)).contains("ERROR", "can set",
				Member.class.getName());
	}

	@ParameterizedTest
	@CsvSource({ "customers, true, false", "register, true, true", "register, false, true" })
	void clientReportsOnlyWhatItSends(String method, boolean client, boolean reported) {
		assertThat(new CheckedFormats(HIDING).check(Shop.class, method, client).contains("ERROR")).isEqualTo(reported);
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
	void classThatIsFirstMetAtRuntimeFailsEachCall(String format) {
		CheckedFormats application = new CheckedFormats(HIDING);
		// The mapper already has a serializer for the class
		application.method(Shop.class, "register", false).find(format);
		ValueCodec result = application.method(Shop.class, "untyped", false).find(format).result();
		application.start();
		for (Object value : List.of(ADA, ADA, List.of(ADA), Map.of("a", ADA), new Envelope(ADA))) {
			assertThatExceptionOfType(RpcException.class).isThrownBy(() -> result.encode(value))
				.withMessageContainingAll("[passwordHash]", "apply-modules-and-views");
		}
		assertThat(result.decode(result.encode(new Envelope("tea")))).isEqualTo(Map.of("content", "tea"));
	}

	@Test
	void classThatIsFirstMetAtRuntimeIsCheckedForEachView() {
		CheckedFormats application = new CheckedFormats(new JsonMapper());
		ValueCodec whole = application.method(Shop.class, "untyped", false).find(PayloadCodecs.CBOR).result();
		ValueCodec limited = application.method(Shop.class, "untypedOffer", false).find(PayloadCodecs.CBOR).result();
		application.start();
		whole.encode(List.of(new Offer(100, 37)));
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> limited.encode(List.of(new Offer(100, 37))))
			.withMessageContaining("[cost]");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void subclassThatHidesAFieldOfItsDeclaredTypeFailsEachCall(boolean applied) {
		JacksonModule hiding = new SimpleModule().setMixInAnnotation(Admin.class, OutputWithoutRole.class);
		CheckedFormats application = applied
				? new CheckedFormats(hiding, JsonMapper.builder().addModule(hiding).build(), choice(true))
				: new CheckedFormats(hiding);
		ValueCodec one = application.method(Shop.class, "user", false).find(PayloadCodecs.CBOR).result();
		application.start();
		assertThat(one.decode(one.encode(new User()))).isInstanceOf(User.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> one.encode(new Admin()))
			.withMessageContaining("[role]");
	}

	private static SerializationProperties choice(boolean apply) {
		return new SerializationProperties(apply, null, null);
	}

	private static BeanPropertyWriter masked(BeanPropertyWriter property) {
		property.assignSerializer(new Mask());
		return property;
	}

	private static JacksonModule changing(String name, UnaryOperator<BeanPropertyWriter> change) {
		return new SimpleModule().setSerializerModifier(new ValueSerializerModifier() {

			@Override
			public List<BeanPropertyWriter> changeProperties(SerializationConfig config, BeanDescription.Supplier bean,
					List<BeanPropertyWriter> properties) {
				properties.replaceAll((each) -> each.getName().equals(name) ? change.apply(each) : each);
				return properties;
			}

		});
	}

	interface Shop {

		List<Customer> customers();

		void register(Customer customer);

		@JsonView(Shop.class)
		Offer offer();

		void change(@JsonView(Shop.class) Offer offer);

		Order echo(Order order, User user);

		void save(User user, List<Member> members);

		User user();

		Offer anyOffer();

		Login login();

		Object untyped();

		@JsonView(Shop.class)
		Object untypedOffer();

		Code code(Code code);

		Wrapped wrapped();

	}

	record Code(String name) {
	}

	interface AsName {

		@JsonValue
		String name();

	}

	interface AsMaskedName {

		@JsonValue
		@JsonSerialize(using = Mask.class)
		String name();

	}

	record Wrapped(@JsonValue Customer customer) {
	}

	interface MaskedContent {

		@JsonSerialize(using = Mask.class)
		Customer customer();

	}

	record Customer(String name, String passwordHash, int salary, List<String> cards) {
	}

	record Offer(@JsonView(Shop.class) int price, @JsonView(User.class) Integer cost) {
	}

	record Order(UUID orderId, Long customerId, BigDecimal total, List<LocalDate> dueDays, java.sql.Date day) {
	}

	record Login(@JsonSerialize(using = OptionalMask.class) String password) {
	}

	static class OptionalMask extends ValueSerializer<String> {

		@Autowired(required = false)
		private Mask mask;

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			generator.writeString((this.mask != null) ? "***" : value);
		}

	}

	@RpcError(type = "shop/taken")
	@SuppressWarnings("serial")
	public static class Taken extends RuntimeException {

		private final Customer customer = ADA;

		public Customer getCustomer() {
			return this.customer;
		}

	}

	record Envelope(Object content) {
	}

	record Member(String firstName, String role) {
	}

	public static class User {

		public String role;

		private final List<String> groups = new ArrayList<>();

		private int aCount;

		public List<String> getGroups() {
			return this.groups;
		}

		public int getaCount() {
			return this.aCount;
		}

	}

	public static class Admin extends User {

	}

	@JsonIgnoreProperties("role")
	interface OutputWithoutRole {

	}

	@JsonIgnoreProperties("passwordHash")
	interface WithoutHash {

	}

	interface FilteredHash {

		@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Sanitizer.class)
		String passwordHash();

	}

	interface MaskedCards {

		@JsonSerialize(contentUsing = Mask.class)
		List<String> cards();

	}

	abstract static class ReadOnlyRole {

		@JsonProperty(access = JsonProperty.Access.READ_ONLY)
		String role;

	}

	@JsonIgnoreProperties(value = "role", allowGetters = true)
	interface OutputRole {

	}

	abstract static class ConvertedRole {

		@JsonDeserialize(using = Sanitizer.class)
		String role;

	}

	public static class Mask extends ValueSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			generator.writeString("***");
		}

	}

	static class MaskingWriter extends BeanPropertyWriter {

		MaskingWriter(BeanPropertyWriter original) {
			super(original);
		}

		@Override
		public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context) {
			generator.writeStringProperty(getName(), "***");
		}

	}

	public static class Sanitizer extends ValueDeserializer<Object> {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return null;
		}

	}

}
