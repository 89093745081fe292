package io.rpcnet.docs.desk;

import java.util.Collections;
import java.util.List;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.ValidationFailure;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.docs.desk.Reservations.Wish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for what a caller learns of rules that are broken, whichever exception Spring
 * makes of them.
 */
@Tag("slow")
class ValidationTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rulesOfArgumentsAreToldToTheCallerAndOthersAreNot(boolean adapted) {
		try (ConfigurableApplicationContext application = start(adapted)) {
			Reservations reservations = application.getBean(RpcClientFactory.class).create(Reservations.class);
			assertThat(reservations.reserve("ada", new Wish("tea", 1))).isEqualTo("1 of tea for ada");
			assertFails(() -> reservations.reserve("", new Wish("tea", 0)), RpcStatus.INVALID_ARGUMENT,
					"Invalid arguments: 'customer' must not be blank; 'wish.pieces' must be greater than 0.");
			assertThat(violations(reservations, new Wish("tea", 0)))
				.containsExactly(new ValidationFailure.Violation("wish.pieces", "must be greater than 0"));
			assertFails(() -> reservations.cancel("ada"), RpcStatus.INTERNAL,
					"The handler of 'shop.Reservations.cancel' failed");
			assertFails(() -> reservations.reserve("ada", new Wish("unwritten", 1)), RpcStatus.INTERNAL,
					"The handler of 'shop.Reservations.reserve' failed");
			assertItemsAreValidated(application.getBean(RpcClientFactory.class).create(Deliveries.class));
		}
	}

	private static List<ValidationFailure.Violation> violations(Reservations reservations, Wish wish) {
		return catchThrowableOfType(RpcException.class, () -> reservations.reserve("ada", wish))
			.details(ValidationFailure.class)
			.violations();
	}

	private static void assertItemsAreValidated(Deliveries deliveries) {
		Flux<Parcel> parcels = Flux.just(new Parcel(20), new Parcel(0));
		String invalid = "Invalid arguments: 'parcels.weight' must be greater than 0.";
		assertThat(deliveries.accept(parcels.take(1)).block()).isOne();
		assertThat(deliveries.unchecked(parcels).block()).isEqualTo(2);
		assertFails(deliveries.accept(parcels)::block, RpcStatus.INVALID_ARGUMENT, invalid);
		assertFails(deliveries.batches(parcels.buffer())::block, RpcStatus.INVALID_ARGUMENT, invalid);
		assertFails(deliveries.annotatedTwice(parcels)::blockLast, RpcStatus.INVALID_ARGUMENT, invalid);
		List<Parcel> many = Collections.nCopies(1000, new Parcel(0));
		assertThat(catchThrowableOfType(RpcException.class, deliveries.batches(Flux.just(many))::block)
			.details(ValidationFailure.class)
			.violations()).isNotEmpty();
		assertFails(deliveries.express(parcels)::block, RpcStatus.INVALID_ARGUMENT,
				"Invalid arguments: 'parcels.weight' must be less than or equal to 10.");
	}

	private static ConfigurableApplicationContext start(boolean adapted) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--rpcnet.server.ssl.enabled=false", "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.cluster.ssl.enabled=false", "--rpcnet.cluster.address=127.0.0.1",
					"--rpcnet.cluster.port=0", "--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.timeout=1m",
					"--spring.validation.method.adapt-constraint-violations=" + adapted);
	}

	private static void assertFails(Runnable call, RpcStatus status, String message) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageStartingWith(message)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	@RpcContract(name = "shop.Deliveries")
	interface Deliveries {

		Mono<Long> accept(@Valid Flux<Parcel> parcels);

		Mono<Long> unchecked(Flux<Parcel> parcels);

		Mono<Long> batches(@Valid Flux<List<Parcel>> parcels);

		Flux<Parcel> annotatedTwice(@Valid Flux<Parcel> parcels);

		@Validated(Express.class)
		Mono<Long> express(@Valid Flux<Parcel> parcels);

	}

	interface Express {

	}

	record Parcel(@Positive @Max(value = 10, groups = Express.class) int weight) {

	}

	@RpcService
	@Validated
	static class DeliveryService implements Deliveries {

		@Override
		public Mono<Long> accept(Flux<Parcel> parcels) {
			return parcels.count();
		}

		@Override
		public Mono<Long> unchecked(Flux<Parcel> parcels) {
			return parcels.count();
		}

		@Override
		public Mono<Long> batches(Flux<List<Parcel>> parcels) {
			return parcels.count();
		}

		@Override
		public Flux<Parcel> annotatedTwice(@Valid Flux<Parcel> parcels) {
			return parcels;
		}

		@Override
		public Mono<Long> express(Flux<Parcel> parcels) {
			return parcels.count();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ ReservationService.class, DeliveryService.class })
	static class Application {

	}

}
