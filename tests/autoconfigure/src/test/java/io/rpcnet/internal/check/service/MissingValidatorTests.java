package io.rpcnet.internal.check.service;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;

import jakarta.validation.Constraint;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.validation.annotation.Validated;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about constraints in an application that has no validator. This
 * module has the API of Jakarta Validation, but no provider.
 */
@ExtendWith(OutputCaptureExtension.class)
class MissingValidatorTests {

	private static final String METHODS = "[cascaded, crossParameter, custom, element, grouped, inherited, onService, standard]";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void methodsWithConstrainedArgumentsAreReported(CapturedOutput output) {
		start(TillService.class);
		assertThat(output).containsOnlyOnce("[ignored-constraint:shop.Till]")
			.contains("The constraints of the methods " + METHODS, "spring-boot-starter-validation");
	}

	@Test
	void constraintsAreReportedIfTheirClassesAreMissing(CapturedOutput output) throws Exception {
		Class<?> service = withoutValidationApi(TillService.class);
		assertThat(service.getMethod("onService", int.class).getParameterAnnotations()[0]).isEmpty();
		start(service);
		assertThat(output).contains("The constraints of the methods " + METHODS);
	}

	@Test
	void whenValidationIsTurnedOffThenNothingIsReported(CapturedOutput output) {
		start(TillService.class, "--rpcnet.server.handlers.validate-arguments=false");
		assertThat(output).doesNotContain("[ignored-constraint");
	}

	private void start(Class<?> service, String... arguments) {
		this.nodes.start(Application.class,
				(builder) -> builder.initializers((GenericApplicationContext context) -> context.registerBean(service)),
				arguments);
	}

	private static Class<?> withoutValidationApi(Class<?> type) throws ClassNotFoundException {
		return new OverridingClassLoader(new FilteredClassLoader("jakarta.validation")) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.startsWith(MissingValidatorTests.class.getName());
			}

		}.loadClass(type.getName());
	}

	@EnableAutoConfiguration
	static class Application {

	}

	@Constraint(validatedBy = {})
	@Retention(RetentionPolicy.RUNTIME)
	@interface Plausible {

	}

	public interface Register<T> {

		void inherited(@NotNull T value);

	}

	@RpcContract(name = "shop.Till")
	public interface Till extends Register<String> {

		void standard(@NotBlank String article);

		void cascaded(@Valid Wish wish);

		void grouped(@Validated Wish wish);

		void element(List<@Positive Integer> pieces);

		void custom(@Plausible int pieces);

		@Plausible
		void crossParameter(int from, int to);

		void onService(int pieces);

		@NotBlank
		String result(Wish wish);

	}

	public record Wish(@NotBlank String article) {
	}

	@RpcService
	public static class TillService implements Till {

		@Override
		public void inherited(String value) {
		}

		@Override
		public void standard(String article) {
		}

		@Override
		public void cascaded(Wish wish) {
		}

		@Override
		public void grouped(Wish wish) {
		}

		@Override
		public void element(List<Integer> pieces) {
		}

		@Override
		public void custom(int pieces) {
		}

		@Override
		public void crossParameter(int from, int to) {
		}

		@Override
		public void onService(@Positive int pieces) {
		}

		@Override
		public String result(Wish wish) {
			return wish.article();
		}

		public void notExported(@Positive int pieces) {
		}

	}

}
