package io.rpcnet.benchmarks.sidebyside;

import java.util.List;
import java.util.stream.Stream;

import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Library;

/**
 * A contender of one run, with the class path that it runs with. This starter takes part
 * several times if it is compared with its library of other commits.
 *
 * @param label its name in the table
 * @param contender what it does
 * @param classPath the class path of its JVMs
 */
record Entrant(String label, Contender contender, String classPath) {

	static Entrant of(Contender contender) {
		return new Entrant(contender.toString(), contender, Jvm.CLASS_PATH);
	}

	/**
	 * Return who takes part.
	 * @param asked the contenders that were asked for
	 * @return these, and this starter as of each other commit, in the order of the table
	 */
	static List<Entrant> of(List<Contender> asked) {
		List<Entrant> before = Library.before()
			.stream()
			.map((library) -> new Entrant(library.label(), Contender.RPCNET_BEFORE, library.classPath()))
			.toList();
		return Stream.of(Contender.values())
			.flatMap((contender) -> (contender == Contender.RPCNET_BEFORE) ? before.stream()
					: asked.stream().filter(contender::equals).map(Entrant::of))
			.toList();
	}

	@Override
	public String toString() {
		return this.label;
	}

}
