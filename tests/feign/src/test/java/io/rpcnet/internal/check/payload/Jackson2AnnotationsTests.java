package io.rpcnet.internal.check.payload;

import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.codec.ApplicationJacksonFactory;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.log.StartupWarning;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Jackson2Annotations}. Eureka's client provides Jackson 2.
 */
class Jackson2AnnotationsTests {

	@ParameterizedTest
	@CsvSource(quoteCharacter = '"', textBlock = """
			component, @JsonSerialize on 'password'
			inherited, @JsonSerialize on 'password'
			parameter, @JsonDeserialize on 'name'
			bundle,    @JsonSerialize on 'phone'
			subtype,   @JsonNaming on the class
			constant,  @EnumNaming on the class
			""")
	void ignoredAnnotationIsReportedOnEachClasspath(String method, String use) throws ClassNotFoundException {
		for (Class<?> contract : List.of(Accounts.class, withoutJackson2(Accounts.class))) {
			assertThat(findings(contract, method)).singleElement()
				.matches((finding) -> finding.severity() == Severity.WARNING)
				.extracting(Finding::message)
				.asString()
				.contains("Jackson 3: " + use + ".");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "both", "shared" })
	void annotationThatJackson3AppliesIsNotReported(String method) {
		assertThat(findings(Accounts.class, method)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "component, ERROR", "parameter, WARNING", "subtype, WARNING" })
	void serializerThatMayMaskAValueOverHttpIsAnError(String method, Severity severity) {
		assertThat(findings(Accounts.class, method, new ObjectMapper())).extracting(Finding::severity)
			.contains(severity)
			.size()
			.isOne();
	}

	@Test
	void mixInReplacesAnAnnotation() {
		assertThat(findings(Accounts.class, "component",
				(RpcMapperCustomizer) (builder) -> builder.addMixIn(Login.class, Masked.class)))
			.isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void unreadableClassFileIsReported(CapturedOutput output) throws ClassNotFoundException {
		assertThat(findings(new DamagedClassFiles().loadClass(Accounts.class.getName()), "shared")).isEmpty();
		assertThat(output).contains("Cannot read the class file of " + Shared.class.getName());
	}

	private static List<Finding> findings(Class<?> contract, String name, Object... beans) {
		GenericApplicationContext context = new GenericApplicationContext();
		context.refresh();
		List.of(beans).forEach((bean) -> context.getBeanFactory().registerSingleton("own", bean));
		PayloadChecks checks = new PayloadChecks(context.getBeanFactory(), (late) -> {
		});
		context.getBeanFactory().registerSingleton("checks", checks);
		List<PayloadCodec> formats = PayloadCodecs.with(List.of(), ApplicationJacksonFactory.create(context));
		for (ContractMethod method : Contract.of(contract).methods()) {
			if (method.name().equals(name)) {
				new MethodCodecs(method, formats);
				new MethodCodecs(method, formats, ListedErrors.NONE, new JsonViews(method, contract));
			}
		}
		return checks.check(new ApplicationView(context))
			.stream()
			.filter((finding) -> finding.id() == StartupWarning.INEFFECTIVE_ANNOTATION)
			.toList();
	}

	private static Class<?> withoutJackson2(Class<?> type) throws ClassNotFoundException {
		return new OverridingClassLoader(new FilteredClassLoader("com.fasterxml.jackson.databind")) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.startsWith(Jackson2AnnotationsTests.class.getName());
			}

		}.loadClass(type.getName());
	}

	/** Loads the intact classes, but returns empty resources for them. */
	static class DamagedClassFiles extends OverridingClassLoader {

		DamagedClassFiles() {
			super(Jackson2AnnotationsTests.class.getClassLoader());
		}

		@Override
		protected boolean isEligibleForOverriding(String name) {
			return name.startsWith(Jackson2AnnotationsTests.class.getName());
		}

		@Override
		public InputStream getResourceAsStream(String name) {
			return InputStream.nullInputStream();
		}

	}

	interface Accounts {

		List<Login> component();

		void inherited(Administrator administrator);

		void parameter(Created created);

		Contact bundle();

		Event subtype();

		Level constant();

		Both both();

		Shared shared();

	}

	record Login(@JsonSerialize(using = NullSerializer.class) String password) {
	}

	interface Masked {

		@tools.jackson.databind.annotation.JsonSerialize(using = tools.jackson.databind.ser.std.NullSerializer.class)
		String password();

	}

	interface User {

		@JsonSerialize(using = NullSerializer.class)
		String getPassword();

	}

	record Administrator(String password) implements User {

		@Override
		public String getPassword() {
			return this.password;
		}

	}

	record Created(String name) {

		@JsonCreator
		static Created of(@JsonProperty("name") @JsonDeserialize(as = String.class) String name) {
			return new Created(name);
		}

	}

	@JacksonAnnotationsInside
	@Retention(RetentionPolicy.RUNTIME)
	@JsonSerialize(using = NullSerializer.class)
	@interface Sensitive {

	}

	record Contact(@Sensitive String phone) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Renamed.class))
	interface Event {

	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Renamed(String firstName) implements Event {
	}

	@EnumNaming(EnumNamingStrategies.LowerCamelCaseStrategy.class)
	enum Level {

		VERY_HIGH

	}

	record Both(@Sensitive String password) implements Masked {
	}

	record Shared(@JsonProperty("user") String name) {
	}

}
