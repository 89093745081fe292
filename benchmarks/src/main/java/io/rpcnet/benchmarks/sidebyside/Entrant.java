package io.rpcnet.benchmarks.sidebyside;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
	 * @return these, and this starter as of each other commit, in the order of the table.
	 * Other commits run the same contenders of this starter, or else the reactive one
	 */
	static List<Entrant> of(List<Contender> asked) {
		Set<Contender> earlier = asked.stream()
			.filter((contender) -> contender.toString().startsWith(Contender.RPCNET.toString()))
			// Released commits do not have the annotation
			.map((contender) -> (contender == Contender.RPCNET_NONBLOCKING) ? Contender.RPCNET_BLOCKING : contender)
			.collect(Collectors.toSet());
		List<Entrant> entrants = new ArrayList<>();
		for (Contender contender : Contender.values()) {
			if (asked.contains(contender)) {
				entrants.add(of(contender));
			}
			if (earlier.isEmpty() ? contender == Contender.RPCNET : earlier.contains(contender)) {
				new Library(contender.toString(), Jvm.CLASS_PATH).earlier()
					.forEach((library) -> entrants.add(new Entrant(library.label(), contender, library.classPath())));
			}
		}
		return entrants;
	}

	@Override
	public String toString() {
		return this.label;
	}

}
