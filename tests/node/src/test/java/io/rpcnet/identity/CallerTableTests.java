package io.rpcnet.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.context.ContextRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.identity.Place.Scene;
import io.rpcnet.identity.TableApplication.Styles;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Makes a call for Ada from each entry point and {@link Place}, in each style and mode,
 * and compares whom the service sees with the files in {@code caller-table}. Their
 * {@code README.md} explains the cells.
 */
class CallerTableTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.dev.enabled=true", "rpcnet.client.timeout=1m",
				"rpcnet.client.wait-for-worker=1m", "rpcnet.client.token.relay=true",
				"rpcnet.security.default-rule=permit",
				"rpcnet.client.contracts[table.Explicit].token.relay-from=explicit");

	private static ConfigurableApplicationContext servlet;

	private static ConfigurableApplicationContext reactive;

	@BeforeAll
	static void start() {
		servlet = start(WebApplicationType.SERVLET);
		reactive = start(WebApplicationType.REACTIVE);
		TableApplication.host = of(reactive).own;
		TableApplication.completed = TableApplication.host(() -> Mono.just("")).later();
		TableApplication.completed.join();
		of(servlet).own.now().block(SOON);
	}

	private static ConfigurableApplicationContext start(WebApplicationType type) {
		return nodes.start(TableApplication.class, (builder) -> builder.web(type),
				"--rpcnet.dev.directory=" + nodes.newDirectory());
	}

	private static TableApplication of(ConfigurableApplicationContext application) {
		return application.getBean(TableApplication.class);
	}

	@AfterEach
	void reset() {
		Hooks.disableAutomaticContextPropagation();
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	@Test
	void callsOfAControllerHaveTheExpectedCallers() throws IOException {
		check(Entry.MVC);
	}

	@Tag("slow")
	@ParameterizedTest
	@EnumSource(names = "MVC", mode = EnumSource.Mode.EXCLUDE)
	void callsOfOtherCodeHaveTheExpectedCallers(Entry entry) throws IOException {
		check(entry);
	}

	private static void check(Entry entry) throws IOException {
		if (entry == Entry.WEBFLUX) {
			ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", OutgoingCallerTests.tenant);
		}
		Map<String, String> rows = new LinkedHashMap<>();
		addColumns(entry, rows);
		Hooks.enableAutomaticContextPropagation();
		addColumns(entry, rows);
		List<String> actual = rows.entrySet().stream().map((row) -> row.getKey() + row.getValue()).toList();
		Path file = Path.of("caller-table", entry.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt");
		Files.createDirectories(Path.of("target").resolve(file).getParent());
		Files.write(Path.of("target").resolve(file), actual);
		assertThat(actual).containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources").resolve(file)));
	}

	private static void addColumns(Entry entry, Map<String, String> rows) {
		for (boolean explicit : List.of(false, true)) {
			for (Place place : Place.values()) {
				for (Trigger trigger : place.isTriggered() ? List.of(Trigger.values()) : List.of(Trigger.OWN)) {
					String cells = Stream.of(Style.values())
						.map((style) -> cell(entry, place, trigger, style, explicit))
						.collect(Collectors.joining(" ", " | ", ""));
					rows.merge("%-22s %-5s".formatted(place, place.isTriggered() ? trigger : ""), cells,
							String::concat);
				}
			}
		}
	}

	private static String cell(Entry entry, Place place, Trigger trigger, Style style, boolean explicit) {
		Scene scene = new Scene((context) -> style.call(of(servlet), explicit, context),
				() -> style.call(of(reactive), explicit, null), trigger::execute, new CopyOnWriteArrayList<>());
		Mono<String> triggering = Mono.fromRunnable(() -> scene.callbacks().forEach(trigger::execute));
		TableApplication.entered = () -> {
			Mono<String> seen = outcome(() -> place.code.apply(scene));
			return Mono.firstWithSignal(seen, triggering.then(Mono.never()));
		};
		return entry.run.get();
	}

	private static Mono<String> outcome(Supplier<Mono<String>> code) {
		Function<Throwable, Mono<String>> failed = (failure) -> Mono.just(describe(failure));
		try {
			return code.get().map(CallerTableTests::describe).onErrorResume(failed);
		}
		catch (RuntimeException ex) {
			return failed.apply(ex);
		}
	}

	private static String describe(String seen) {
		return Stream.of(seen.split(" of "))
			.map((name) -> name.equals("null") ? "-" : name.substring(0, 1))
			.collect(Collectors.joining());
	}

	private static String describe(Throwable failure) {
		String message = String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
		return message.contains("was not called") ? "!!" : message.contains("must not block") ? ".." : message;
	}

	enum Entry {

		THREAD(() -> OutgoingCallerTests.as("ada", () -> TableApplication.entered.get().block(SOON))),

		MVC(() -> post(servlet, "/blocking")),

		HANDLER(() -> OutgoingCallerTests.as("ada", () -> of(servlet).own.blockingHandler())),

		REACTIVE_HANDLER(() -> OutgoingCallerTests.as("ada", () -> of(servlet).own.reactiveHandler().block(SOON))),

		WEBFLUX(() -> post(reactive, "/reactive"));

		private final Supplier<String> run;

		Entry(Supplier<String> run) {
			this.run = run;
		}

		private static String post(ConfigurableApplicationContext application, String path) {
			return Requests
				.post(application, path, "", "Authorization", "Bearer " + Tokens.of("ada", Tokens.Kind.PLAIN))
				.body();
		}

	}

	/** The thread that runs Ada's callback. */
	enum Trigger {

		OWN, BOB, EMPTY;

		void execute(Runnable task) {
			Runnable asBob = () -> OutgoingCallerTests.as("bob", () -> {
				task.run();
				return null;
			});
			((this == OWN) ? task : (Runnable) new Thread((this == BOB) ? asBob : task)::start).run();
		}

	}

	enum Style {

		BLOCKING, FUTURE, MONO, FLUX, BROADCAST;

		Mono<String> call(TableApplication clients, boolean explicit, RpcContext context) {
			Styles client = explicit ? clients.explicit : clients.relayed;
			Class<? extends Styles> contract = explicit ? TableApplication.Explicit.class
					: TableApplication.Relayed.class;
			UnaryOperator<Context> name = (context != null) ? context::putInto : UnaryOperator.identity();
			return switch (this) {
				case BLOCKING -> Mono.just(client.blocking(context));
				case FUTURE -> Mono.fromFuture(client.future(context));
				case MONO -> (context != null) ? client.mono().contextWrite(name) : client.mono();
				case FLUX -> ((context != null) ? client.flux().contextWrite(name) : client.flux()).next();
				case BROADCAST -> {
					Mono<String> answer = clients.broadcast.call(contract, Styles::mono)
						.flatMap((node) -> (node.failure() != null) ? Mono.<String>error(node.failure())
								: Mono.just(node.value()))
						.next();
					yield (context != null) ? answer.contextWrite(name) : answer;
				}
			};
		}

	}

}
