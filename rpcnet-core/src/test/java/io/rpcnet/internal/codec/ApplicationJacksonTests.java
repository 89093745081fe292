package io.rpcnet.internal.codec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.web.config.PageableHandlerMethodArgumentResolverCustomizer;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.transport.ServerProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link ApplicationJackson} and {@link HiddenFields}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationJacksonTests {

	private final StaticListableBeanFactory beans = new StaticListableBeanFactory();

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON, PayloadCodecs.STRICT_JSON })
	void customizerAppliesExceptToBuiltInContracts(String format) {
		this.beans.addBean("names",
				(RpcMapperCustomizer) (builder) -> builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));
		assertThat(write(Customers.class, format)).contains("password_hash");
		assertThat(write(BuiltIn.class, format)).contains("passwordHash");
	}

	@Test
	void defaultTypingIsRejected() {
		this.beans.addBean("typing", (RpcMapperCustomizer) (builder) -> builder
			.activateDefaultTyping(BasicPolymorphicTypeValidator.builder().build()));
		assertThatThrownBy(() -> write(Customers.class, PayloadCodecs.CBOR)).hasMessageContaining("default typing");
	}

	@ParameterizedTest
	@CsvSource({ ", true, true", "true, false, false", "false, true, false" })
	void moduleBeanAppliesOrIsReported(Boolean apply, boolean sent, boolean reported, CapturedOutput output) {
		this.beans.addBean("module", new SimpleModule().setMixInAnnotation(Customer.class, WithoutHash.class));
		this.beans.addBean("properties", new SerializationProperties(apply, null, null));
		assertThat(write(Customers.class, PayloadCodecs.CBOR).contains("5f4d")).isEqualTo(sent);
		assertThat(output.getAll().contains("the fields [passwordHash]")).isEqualTo(reported);
	}

	@Test
	void renamedFieldIsNotHidden(CapturedOutput output) {
		this.beans.addBean("mapper",
				JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build());
		write(Customers.class, PayloadCodecs.CBOR);
		assertThat(output).doesNotContain("the fields");
	}

	@Test
	void viewOfAParameterLimitsWhatIsRead() {
		this.beans.addBean("properties", new SerializationProperties(true, null, null));
		MethodCodec codec = codec(Accounts.class, PayloadCodecs.CBOR);
		Object[] arguments = { new Account("a", true), new Account("b", true) };
		codec.arguments().decode(codec.arguments().encode(arguments), codec.arguments().form(), arguments);
		assertThat(arguments).containsExactly(new Account("a", true), new Account("b", false));
	}

	@ParameterizedTest
	@ValueSource(classes = { ReadOnlyRole.class, OutputRole.class, ConvertedRole.class })
	void protectedInputIsReported(Class<?> mixin, CapturedOutput output) {
		this.beans.addBean("mapper",
				JsonMapper.builder().addMixIn(User.class, mixin).addMixIn(Member.class, mixin).build());
		codec(Users.class, PayloadCodecs.CBOR);
		assertThat(output).contains("'Users.save' can set the fields [role] of " + User.class.getName(),
				"can set the fields [role] of " + Member.class.getName());
	}

	@ParameterizedTest
	@ValueSource(classes = { String.class, Member.class })
	@SuppressWarnings("unchecked")
	void deserializerOfTheApplicationIsReported(Class<?> type, CapturedOutput output) {
		this.beans.addBean("module", new SimpleModule().addDeserializer((Class<Object>) type, new Sanitizer()));
		codec(Users.class, PayloadCodecs.CBOR);
		assertThat(output).contains("can set the fields [firstName, role] of " + Member.class.getName());
	}

	@Test
	void inputThatIsOnlyRenamedOrUnknownToJacksonIsNotReported(CapturedOutput output) {
		this.beans.addBean("mapper",
				JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build());
		codec(Users.class, PayloadCodecs.CBOR);
		assertThat(output).doesNotContain("the fields");
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
	void hiddenFieldInAnUntypedValueIsReportedWhenItIsSent(String format, CapturedOutput output) {
		this.beans.addBean("module", new SimpleModule().setMixInAnnotation(Customer.class, WithoutHash.class));
		write(Untyped.class, format);
		Awaitility.await()
			.atMost(Timeouts.SOON)
			.untilAsserted(
					() -> assertThat(output).containsOnlyOnce("'Untyped.all' include the fields [passwordHash]"));
	}

	@Test
	void pageSizesAreThoseOfControllers() {
		this.beans.addBean("environment",
				new MockEnvironment().withProperty("spring.data.web.pageable.default-page-size", "5"));
		this.beans.addBean("limit",
				(PageableHandlerMethodArgumentResolverCustomizer) (resolver) -> resolver.setMaxPageSize(10));
		assertThat(sendPage(PayloadCodecs.CBOR, PageRequest.of(1, 10))).containsExactly(PageRequest.of(0, 5),
				PageRequest.of(1, 10));
		assertPageIsRejected(PayloadCodecs.CBOR, PageRequest.of(1, 11), 10);
		assertPageIsRejected(PayloadCodecs.CBOR, Pageable.unpaged(), 10);
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
	void pageHasNoLimitByDefault(String format) {
		// As Spring Boot does
		this.beans.addBean("limit",
				(PageableHandlerMethodArgumentResolverCustomizer) (resolver) -> resolver.setMaxPageSize(2000));
		assertThat(sendPage(format, PageRequest.of(1, 3000))).endsWith(PageRequest.of(1, 3000));
		assertThat(sendPage(format, Pageable.unpaged())).endsWith(Pageable.unpaged());
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.STRICT_JSON, PayloadCodecs.LENIENT_JSON })
	void pageOverHttpHasALimitThatCanBeRaised(String format) {
		assertPageIsRejected(format, PageRequest.of(0, 2001), 2000);
		assertPageIsRejected(format, Pageable.unpaged(), 2000);
		this.beans.addBean("environment",
				new MockEnvironment().withProperty("spring.data.web.pageable.max-page-size", "3000"));
		assertThat(sendPage(format, PageRequest.of(1, 3000))).endsWith(PageRequest.of(1, 3000));
	}

	private void assertPageIsRejected(String format, Pageable page, int limit) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> sendPage(format, page))
			.withMessageContainingAll("limited to " + limit, "rpcnet.serialization.max-page-size")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT));
	}

	private Object[] sendPage(String format, Pageable page) {
		ArgumentsCodec codec = codec(Pages.class, format).arguments();
		Object[] arguments = { null, page };
		codec.decode(codec.encode(arguments), codec.form(), arguments);
		return arguments;
	}

	@Test
	void resultIsNotReportedByItsReceiver(CapturedOutput output) {
		this.beans.addBean("module", new SimpleModule().setMixInAnnotation(Customer.class, WithoutHash.class));
		List<PayloadCodec> formats = PayloadCodecs.with(List.of(), ApplicationJacksonFactory.create(this.beans));
		new MethodCodecs(Contract.of(Latest.class).methods().get(0), formats);
		((DefaultFormat) formats.get(0)).prepare();
		assertThat(output).doesNotContain("the fields");
	}

	@ParameterizedTest
	@CsvSource({ "server, 64MB, 64MB, false", "server, 1MB, 64MB, true", "client, 100MB, 100MB, true" })
	void clientPropertiesAreBoundOnlyIfTheyCanRaiseTheFileLimit(String side, String size, String limit, boolean bound) {
		MockEnvironment environment = new MockEnvironment().withProperty("rpcnet." + side + ".max-payload-size", size);
		Binder binder = Binder.get(environment);
		DefaultListableBeanFactory lazy = new DefaultListableBeanFactory();
		lazy.registerSingleton("environment", environment);
		lazy.registerSingleton("server", binder.bindOrCreate("rpcnet.server", ServerProperties.class));
		lazy.registerBeanDefinition("client", new RootBeanDefinition(RpcClientProperties.class,
				() -> binder.bindOrCreate("rpcnet.client", RpcClientProperties.class)));
		assertThat(DataSize.ofBytes(ApplicationJacksonFactory.create(lazy).maxFileBytes()))
			.isEqualTo(DataSize.parse(limit));
		assertThat(lazy.containsSingleton("client")).isEqualTo(bound);
	}

	@Test
	void assumedLimitOfClientsIsTheirDefault() {
		assertThat(new Binder(new MapConfigurationPropertySource())
			.bindOrCreate("rpcnet.client", RpcClientProperties.class)
			.maxPayloadSize()
			.toBytes()).isEqualTo(ApplicationJacksonFactory.DEFAULT_CLIENT_LIMIT);
	}

	private String write(Class<?> contract, String format) {
		return codec(contract, format).result()
			.encode(List.of(new Customer("Ada", "5f4d")))
			.toString(StandardCharsets.ISO_8859_1);
	}

	private MethodCodec codec(Class<?> contract, String format) {
		ContractMethod method = Contract.of(contract).methods().get(0);
		List<PayloadCodec> formats = PayloadCodecs.with(List.of(), ApplicationJacksonFactory.create(this.beans));
		MethodCodecs codecs = new MethodCodecs(method, formats, ListedErrors.NONE, new JsonViews(method, contract));
		((DefaultFormat) formats.get(0)).prepare();
		return codecs.find(format);
	}

	record Customer(String name, String passwordHash) {
	}

	record Account(@JsonView(Accounts.class) String name, @JsonView(BuiltIn.class) boolean admin) {
	}

	@JsonIgnoreProperties("passwordHash")
	interface WithoutHash {

	}

	interface Customers {

		List<Customer> all();

	}

	interface Accounts {

		void change(Account before, @JsonView(Accounts.class) Account after);

	}

	@RpcContract(name = "rpcnet.Customers")
	interface BuiltIn extends Customers {

	}

	interface Latest {

		Customer get();

	}

	interface Untyped {

		List<Object> all();

	}

	interface Users {

		void save(User user, List<Member> members);

	}

	record Member(String firstName, String role) {
	}

	public static class User {

		public String role;

		private final List<String> groups = new ArrayList<>();

		public List<String> getGroups() {
			return this.groups;
		}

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

	public static class Sanitizer extends ValueDeserializer<Object> {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return null;
		}

	}

	interface Pages {

		void find(Pageable first, Pageable second);

	}

}
