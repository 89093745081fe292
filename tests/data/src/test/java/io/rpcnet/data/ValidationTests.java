package io.rpcnet.data;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import jakarta.validation.Validation;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraintvalidation.SupportedValidationTarget;
import jakarta.validation.constraintvalidation.ValidationTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the validation of arguments, with and without {@code @Validated}.
 */
class ValidationTests {

	private static final AtomicInteger checks = new AtomicInteger();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s",
				"spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName());

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, BySpring.class, Misplaced.class })
	void constraintsOfTheContractApplyOnce(Class<?> service) {
		Till till = start(service, "--rpcnet.warnings.ignore=ignored-constraint");
		checks.set(0);
		Validation.buildDefaultValidatorFactory().getValidator().validate(new Payment(1, null));
		int once = checks.getAndSet(0);
		assertThat(till.pay(new Payment(1, null))).isEqualTo(1);
		assertThat(checks).hasValue(once).hasPositiveValue();
		assertInvalid(() -> till.pay(new Payment(-1, null)), "payment.cents");
		assertInvalid(() -> till.sum(0, Flux.just(new Payment(1, null))).block(), "limit");
		assertInvalid(() -> till.sum(1, Flux.just(new Payment(-1, null))).block(), "payments.cents");
		assertInvalid(() -> till.change(new Payment(1, null)), "payment.id");
		assertThat(till.shelf(0)).isZero();
	}

	@Test
	void constraintThatOnlyTheServiceDeclaresPreventsStartup() {
		assertThatThrownBy(() -> start(Misplaced.class)).rootCause()
			.hasMessageContainingAll("HV000151", "[shelf]", "[ignored-constraint:");
	}

	@Test
	void propertyTurnsValidationOff() {
		assertThat(start(Plain.class, "--rpcnet.server.handlers.validate-arguments=false").pay(new Payment(-1, null)))
			.isEqualTo(-1);
	}

	@Test
	void whenMisplacedConstraintWouldFailEveryCallThenStartupFails() {
		assertThatThrownBy(() -> start(MisplacedBySpring.class)).rootCause()
			.hasMessageContainingAll("HV000151", "shelf");
	}

	@Test
	void crossParameterValidatorGetsTheOtherArgumentsWithEachItem() {
		Range range = this.nodes.start(Application.class, (builder) -> builder.sources(Counting.class))
			.getBean(RpcClientFactory.class)
			.create(Range.class);
		assertThat(range.count(1, 2, Flux.just(1, 2)).block()).isEqualTo(2);
		assertInvalid(() -> range.count(1, 2, Flux.just(-1)).block(), "numbers");
	}

	private Till start(Class<?> service, String... arguments) {
		return this.nodes.start(Application.class, (builder) -> builder.sources(service), arguments)
			.getBean(RpcClientFactory.class)
			.create(Till.class);
	}

	private static void assertInvalid(Runnable call, String field) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining("'" + field + "'")
			.returns(RpcStatus.INVALID_ARGUMENT, RpcException::status);
	}

	@EnableAutoConfiguration
	static class Application {

	}

	interface OnChange {

	}

	record Payment(@Positive int cents, @NotNull(groups = OnChange.class) String id) {

		@AssertTrue
		@JsonIgnore
		boolean isCounted() {
			return checks.incrementAndGet() > 0;
		}

	}

	interface Paying<T> {

		int pay(@Valid T payment);

	}

	@RpcContract(name = "shop.Till")
	interface Till extends Paying<Payment> {

		Mono<Long> sum(@Min(1) int limit, @Valid Flux<Payment> payments);

		void change(@Validated(OnChange.class) Payment payment);

		int shelf(int number);

	}

	@RpcService
	static class Plain implements Till {

		@Override
		public int pay(Payment payment) {
			return payment.cents();
		}

		@Override
		public Mono<Long> sum(int limit, Flux<Payment> payments) {
			return payments.count();
		}

		@Override
		public void change(Payment payment) {
		}

		@Override
		public int shelf(int number) {
			return number;
		}

	}

	@Validated
	static class BySpring extends Plain {

	}

	static class Misplaced extends Plain {

		@Override
		public int shelf(@Min(1) int number) {
			return number;
		}

	}

	@Validated
	static class MisplacedBySpring extends Misplaced {

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Constraint(validatedBy = AscendingValidator.class)
	@interface Ascending {

		String message() default "must be ascending";

		Class<?>[] groups() default {};

		Class<? extends Payload>[] payload() default {};

	}

	@SupportedValidationTarget(ValidationTarget.PARAMETERS)
	public static class AscendingValidator implements ConstraintValidator<Ascending, Object[]> {

		@Override
		public boolean isValid(Object[] arguments, ConstraintValidatorContext context) {
			return (int) arguments[0] <= (int) arguments[1];
		}

	}

	@RpcContract(name = "shop.Range")
	interface Range {

		@Ascending
		Mono<Long> count(int from, int to, Flux<@Positive Integer> numbers);

	}

	@RpcService
	static class Counting implements Range {

		@Override
		public Mono<Long> count(int from, int to, Flux<Integer> numbers) {
			return numbers.count();
		}

	}

}
