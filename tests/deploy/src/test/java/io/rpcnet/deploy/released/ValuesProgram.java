package io.rpcnet.deploy.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

/**
 * A worker, a director or a caller that exchange values, with the current or the released
 * library. The caller prints the outcome of each call.
 */
public final class ValuesProgram {

	static final UUID ID = new UUID(1, 2);

	private static final Pageable REQUEST = PageRequest.of(2, 20, Sort.by("name").descending());

	private static final Values VALUES = new Values(true, 'ß', -7, 7L, Long.MIN_VALUE, 0.1f, "größe 🍵",
			new BigDecimal("1.50"), ID, List.of(ID), Map.of(ID, State.OPEN), EnumSet.allOf(State.class),
			Map.of(State.OPEN, 7L), new TreeSet<>(Set.of("a", "b")), Optional.of(7L), Instant.ofEpochSecond(1, 2),
			ZonedDateTime.parse("1995-03-17T00:30+01:00[Europe/Berlin]"), LocalDate.of(1995, 3, 17),
			Duration.ofMillis(1500), new Date(1), new Card("4711"), new Box<>(new Card("4712")),
			Map.of("list", List.of(1, "b", Long.MAX_VALUE)), REQUEST, new PageImpl<>(List.of(ID), REQUEST, 41));

	private ValuesProgram() {
	}

	/**
	 * Run the program.
	 * @param arguments {@code worker} or {@code director}, or {@code caller} and a
	 * property for each way to the worker, separated by spaces; then properties
	 */
	public static void main(String[] arguments) {
		if (!arguments[0].equals("caller")) {
			start(arguments[0].equals("worker") ? Worker.class : Director.class, arguments);
			return;
		}
		for (String way : arguments[1].split(" ")) {
			for (String format : List.of("cbor", "json")) {
				String[] properties = Stream
					.concat(Stream.of(arguments).skip(2),
							Stream.of(way, "--rpcnet.client.data-mime-type=application/" + format))
					.toArray(String[]::new);
				try (ConfigurableApplicationContext caller = start(Caller.class, properties)) {
					call(caller.getBean(Copy.class), format);
				}
			}
		}
	}

	private static ConfigurableApplicationContext start(Class<?> application, String[] properties) {
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run(properties);
	}

	private static void call(Copy store, String format) {
		print(format + " values", () -> VALUES.equals(store.echo(VALUES, new int[] { 1, 2 })));
		print(format + " stream",
				() -> List.of(VALUES, VALUES).equals(store.echoAll(Flux.just(VALUES, VALUES)).collectList().block()));
		Resource file = new ByteArrayResource(new byte[] { 0, -1 });
		print(format + " file", () -> Arrays.toString(store.content(file)));
		print(format + " long", () -> store.typeOf(7L) + " and " + store.untyped().getClass().getSimpleName());
		print(format + " uuid", () -> store.text(ID) + " and " + store.id());
		print(format + " constant", () -> store.name(NewState.SPAM));
		print(format + " default", () -> store.nameOrDefault(NewState.SPAM));
		print(format + " page", () -> store.size(PageRequest.of(1, 3000)));
	}

	private static void print(String name, Supplier<Object> call) {
		try {
			System.out.println("> %s: %s".formatted(name, call.get()));
		}
		catch (RpcException ex) {
			System.out.println("> %s: %s%n%s".formatted(name, ex.status(), ex.getMessage()));
		}
	}

	/** The methods that both sides declare alike. */
	interface Shared {

		Values echo(Values values, int[] array);

		Flux<Values> echoAll(Flux<Values> values);

		byte[] content(Resource file);

		String typeOf(Object value);

		Object untyped();

		int size(Pageable page);

	}

	@RpcContract(name = "store")
	interface Store extends Shared {

		String text(String id);

		UUID id();

		String name(State state);

		String nameOrDefault(TolerantState state);

	}

	/** The contract as the caller declares it. */
	@RpcContract(name = "store")
	interface Copy extends Shared {

		String text(UUID id);

		String id();

		String name(NewState state);

		String nameOrDefault(NewState state);

	}

	@RpcService
	static class StoreService implements Store {

		@Override
		public Values echo(Values values, int[] array) {
			Assert.state(VALUES.equals(values) && Arrays.equals(array, new int[] { 1, 2 }), values::toString);
			return values;
		}

		@Override
		public Flux<Values> echoAll(Flux<Values> values) {
			return values;
		}

		@Override
		public byte[] content(Resource file) {
			try {
				return file.getContentAsByteArray();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		public String typeOf(Object value) {
			return value.getClass().getSimpleName();
		}

		@Override
		public Object untyped() {
			return 7L;
		}

		@Override
		public int size(Pageable page) {
			return page.getPageSize();
		}

		@Override
		public String text(String id) {
			return id;
		}

		@Override
		public UUID id() {
			return ID;
		}

		@Override
		public String name(State state) {
			return String.valueOf(state);
		}

		@Override
		public String nameOrDefault(TolerantState state) {
			return state.name();
		}

	}

	record Values(boolean flag, char letter, int small, Long boxed, long large, float rate, String text,
			BigDecimal price, UUID id, List<UUID> ids, Map<UUID, State> byId, Set<State> states,
			Map<State, Long> byState, SortedSet<String> sorted, Optional<Long> optional, Instant instant,
			ZonedDateTime zoned, LocalDate day, Duration duration, Date date, Payment payment, Box<Card> bean,
			Map<String, Object> untyped, Pageable request, Page<UUID> page) {
	}

	sealed interface Payment {

	}

	record Card(String number) implements Payment {
	}

	public static final class Box<T> {

		private T content;

		Box() {
		}

		Box(T content) {
			this.content = content;
		}

		public T getContent() {
			return this.content;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Box<?> box && this.content.equals(box.content);
		}

		@Override
		public int hashCode() {
			return this.content.hashCode();
		}

	}

	enum State {

		OPEN, PAID

	}

	enum NewState {

		OPEN, PAID, SPAM

	}

	enum TolerantState {

		@JsonEnumDefaultValue
		OTHER

	}

	@EnableAutoConfiguration
	static class Director {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Copy.class)
	static class Caller {

	}

	@EnableAutoConfiguration
	@Import(StoreService.class)
	static class Worker {

	}

}
