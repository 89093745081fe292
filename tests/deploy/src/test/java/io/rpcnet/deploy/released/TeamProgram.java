package io.rpcnet.deploy.released;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.observability.RpcServerObservationContext;

/**
 * A worker, a director or a caller that runs with the current or the released library.
 */
public final class TeamProgram {

	private static final int NOTES = 50;

	private TeamProgram() {
	}

	/**
	 * Run the program.
	 * @param arguments {@code worker}, {@code director}, or the names of the workers to
	 * call, with commas; then properties
	 */
	public static void main(String[] arguments) {
		Class<?> application = switch (arguments[0]) {
			case "worker" -> Worker.class;
			case "director" -> Director.class;
			default -> Caller.class;
		};
		ConfigurableApplicationContext context = new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run(arguments);
		if (application == Caller.class) {
			try (context) {
				Stream.of(arguments[0].split(",")).forEach((worker) -> call(context.getBean(Stock.class), worker));
				System.out.println("payouts: " + outcome(context.getBean(Payouts.class).pay()));
			}
		}
	}

	private static void call(Stock stock, String name) {
		RpcContext worker = RpcContext.ofTags(Map.of("name", name));
		Mono<String> second = stock.watch(worker).flatMap((first) -> stock.watch(worker).next()).next();
		String id = UUID.randomUUID().toString();
		Mono<String> oneWay = Flux.range(0, NOTES)
			.flatMap((call) -> stock.note(worker, id))
			.then(stock.notes(worker, id));
		System.out.printf("%s: %s, %s, %s, %s%n", name, outcome(stock.take(worker)), outcome(stock.tenant(worker)),
				outcome(second), outcome(oneWay));
	}

	private static String outcome(Mono<String> call) {
		return call.onErrorResume(OutOfStockException.class, (ex) -> Mono.just(ex.getLeft() + " left"))
			.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.type()))
			.block();
	}

	@RpcError(type = "shop/out-of-stock")
	static class OutOfStockException extends RuntimeException {

		private final int left;

		OutOfStockException(int left) {
			this.left = left;
		}

		int getLeft() {
			return this.left;
		}

	}

	@RpcContract(name = "team.Stock")
	interface Stock {

		Mono<String> take(RpcContext context) throws OutOfStockException;

		Mono<String> tenant(RpcContext context);

		Flux<String> watch(RpcContext context);

		@RpcMethod(oneway = true)
		Mono<Void> note(RpcContext context, String id);

		/** Wait until the handlers of all one-way calls have ended, and count them. */
		Mono<String> notes(RpcContext context, String id);

	}

	@RpcContract(name = "team.Payouts")
	interface Payouts {

		Mono<String> pay();

	}

	@RpcService
	static class TeamService implements Stock, Payouts {

		private final Map<String, Integer> notes = new ConcurrentHashMap<>();

		@Override
		public Mono<Void> note(RpcContext context, String id) {
			// A cancellation would show
			return Mono.delay(Duration.ofMillis(100)).doOnNext((tick) -> this.notes.merge(id, 1, Integer::sum)).then();
		}

		@Override
		public Mono<String> notes(RpcContext context, String id) {
			return Flux.interval(Duration.ofMillis(200))
				.map((tick) -> this.notes.getOrDefault(id, 0))
				.filter((count) -> count >= NOTES)
				.next()
				.map((count) -> count + " notes");
		}

		@Override
		public Mono<String> take(RpcContext context) {
			throw new OutOfStockException(2);
		}

		@Override
		public Mono<String> tenant(RpcContext context) {
			return Mono.just(Objects.requireNonNullElse(TenantPropagator.received, "no tenant"));
		}

		@Override
		public Flux<String> watch(RpcContext context) {
			return Flux.just("unlimited").concatWith(Mono.never());
		}

		@Override
		public Mono<String> pay() {
			return Mono.just("paid");
		}

	}

	/** Writes and reads a header as a tracer's handlers do, which the samples lack. */
	static class TenantPropagator implements ObservationHandler<Observation.Context> {

		private static volatile String received;

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

		@Override
		public void onStart(Observation.Context context) {
			if (context instanceof SenderContext<?> sender) {
				write(sender);
			}
			else if (context instanceof RpcServerObservationContext call && call.getMethod().equals("tenant")) {
				received = read(call);
			}
		}

		private static <C> void write(SenderContext<C> context) {
			context.getSetter().set(context.getCarrier(), "tenant", "acme");
		}

		private static <C> String read(ReceiverContext<C> context) {
			return context.getGetter().get(context.getCarrier(), "tenant");
		}

	}

	@EnableAutoConfiguration
	@Import({ TeamService.class, TenantPropagator.class })
	static class Worker {

	}

	@EnableAutoConfiguration
	static class Director {

	}

	@EnableAutoConfiguration
	@Import(TenantPropagator.class)
	@ImportRpcClients(types = { Stock.class, Payouts.class })
	static class Caller {

	}

}
