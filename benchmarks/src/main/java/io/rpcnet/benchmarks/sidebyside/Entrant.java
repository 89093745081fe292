package io.rpcnet.benchmarks.sidebyside;

import java.util.ArrayList;
import java.util.List;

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
	 * Other commits run the blocking contender if one with blocking callers is asked for,
	 * and otherwise, or if asked for, the reactive one
	 */
	static List<Entrant> of(List<Contender> asked) {
		boolean blocking = asked.contains(Contender.RPCNET_BLOCKING) || asked.contains(Contender.RPCNET_NONBLOCKING);
		List<Entrant> entrants = new ArrayList<>();
		for (Contender contender : Contender.values()) {
			if (asked.contains(contender)) {
				entrants.add(of(contender));
			}
			if ((contender == Contender.RPCNET && (!blocking || asked.contains(contender)))
					|| (contender == Contender.RPCNET_BLOCKING && blocking)) {
				Library.before().forEach((library) -> entrants.add(of(contender, library)));
			}
		}
		return entrants;
	}

	private static Entrant of(Contender contender, Library library) {
		return new Entrant(library.label().replace(Library.CURRENT.label(), contender.toString()), contender,
				library.classPath());
	}

	@Override
	public String toString() {
		return this.label;
	}

}
