package io.rpcnet.benchmarks.sidebyside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Jvm;

/**
 * What is to be run.
 *
 * @param entrants who takes part, the bare library first if at all
 * @param shapes the loads
 * @param rounds how often each contender is measured, in turn with the others
 * @param duration how long each measurement takes
 * @param firstWarmUp how long a contender's first warm-up takes at most
 * @param warmUp how long each other warm-up takes at most
 * @param quick whether time matters more than accuracy
 * @param javaTls whether Java's own TLS takes the place of BoringSSL
 * @param json where to write the results
 */
record Options(List<Entrant<Contender>> entrants, List<Shape> shapes, int rounds, Duration duration,
		Duration firstWarmUp, Duration warmUp, boolean quick, boolean javaTls, Path json) {

	/**
	 * Return the options of all JVMs that are measured.
	 * @return the options
	 */
	List<String> jvmOptions() {
		return this.javaTls
				? Stream.concat(Jvm.options().stream(), Stream.of("-Dio.netty.handler.ssl.noOpenSsl=true")).toList()
				: Jvm.options();
	}

	static Options parse(String[] arguments) {
		Arguments given = new Arguments(arguments, Set.of("--quick", "--java-tls"),
				Set.of("--only", "--shapes", "--rounds", "--json", "--class-paths"));
		boolean quick = given.has("--quick");
		List<String> shapes = given.list("--shapes");
		return new Options(entrants(given), (shapes != null) ? shapes.stream().map(Shape::of).toList() : Shape.ALL,
				given.number("--rounds", 99, quick ? 2 : 3), Duration.ofMillis(quick ? 1500 : 5000),
				Duration.ofSeconds(quick ? 10 : 60), Duration.ofSeconds(quick ? 3 : 30), quick, given.has("--java-tls"),
				Path.of(given.text("--json", "side-by-side.json")));
	}

	/**
	 * Return the selected contenders and those of earlier commits, in the order of the
	 * table. Earlier commits run the selected contenders of this starter, or the reactive
	 * one if none is selected.
	 */
	private static List<Entrant<Contender>> entrants(Arguments given) {
		List<Contender> selected = given.some("--only", Contender.values());
		Set<Contender> earlier = selected.stream()
			.filter((contender) -> !Entrant.of(contender).earlier().isEmpty())
			// Released commits do not have the annotation
			.map((contender) -> (contender == Contender.RPCNET_NONBLOCKING) ? Contender.RPCNET_BLOCKING : contender)
			.collect(Collectors.toSet());
		List<Entrant<Contender>> entrants = new ArrayList<>();
		for (Contender contender : Contender.values()) {
			if (selected.contains(contender)) {
				entrants.add((contender == Contender.HTTP_EXCHANGE) ? withOwnClassPath(contender, given)
						: Entrant.of(contender));
			}
			if (earlier.isEmpty() ? contender == Contender.RPCNET : earlier.contains(contender)) {
				entrants.addAll(Entrant.of(contender).earlier());
			}
		}
		return entrants;
	}

	private static Entrant<Contender> withOwnClassPath(Contender contender, Arguments given) {
		try {
			Path classPaths = Path.of(given.text("--class-paths", "class-paths"));
			return new Entrant<>(contender.toString(), contender, Jvm.classPath(classPaths, contender.toString()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
