package io.rpcnet.internal.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.web.config.PageableHandlerMethodArgumentResolverCustomizer;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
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
 * Tests for {@link ApplicationJackson}.
 */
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
	@CsvSource({ ", true", "true, false", "false, true" })
	void moduleBeanAppliesOnlyIfChosen(Boolean apply, boolean sent) {
		this.beans.addBean("module", new SimpleModule().setMixInAnnotation(Customer.class, WithoutHash.class));
		this.beans.addBean("properties", new SerializationProperties(apply, null, null));
		assertThat(write(Customers.class, PayloadCodecs.CBOR).contains("5f4d")).isEqualTo(sent);
	}

	@Test
	void viewOfAParameterLimitsWhatIsRead() {
		this.beans.addBean("properties", new SerializationProperties(true, null, null));
		MethodCodec codec = codec(Accounts.class, PayloadCodecs.CBOR);
		Object[] arguments = { new Account("a", true), new Account("b", true) };
		codec.arguments().decode(codec.arguments().encode(arguments), codec.arguments().form(), arguments);
		assertThat(arguments).containsExactly(new Account("a", true), new Account("b", false));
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

	interface Pages {

		void find(Pageable first, Pageable second);

	}

}
