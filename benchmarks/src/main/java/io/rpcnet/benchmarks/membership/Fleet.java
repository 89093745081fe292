package io.rpcnet.benchmarks.membership;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.membership.MembersProcess.Kind;

/**
 * Members that join at one a second, and later restart one after another. Of every ten,
 * either one serves calls or one makes them.
 */
final class Fleet {

	/** With fewer members, a restart would stop the only server. */
	static final int MIN_MEMBERS = 21;

	private final List<Jvm> jvms;

	private final List<String> addresses = new ArrayList<>();

	Fleet(List<Jvm> jvms) {
		this.jvms = jvms;
	}

	/**
	 * Start the members, without waiting for them to see each other.
	 * @return the seconds that this took, which are more than the members if the machine
	 * could not keep up
	 */
	double join(int members) throws Exception {
		long begin = System.nanoTime();
		for (int number = 0; number < members; number++) {
			TimeUnit.NANOSECONDS.sleep(begin + TimeUnit.SECONDS.toNanos(number) - System.nanoTime());
			this.addresses.add(start(number, this.addresses.subList(0, Math.min(2, number))));
		}
		return (System.nanoTime() - begin) / 1e9;
	}

	/**
	 * Shut down each member gracefully, and start its successor at once.
	 * @return the seconds that this took
	 */
	double restart() throws IOException {
		long begin = System.nanoTime();
		int members = this.addresses.size();
		for (int number = 0; number < members; number++) {
			jvmOf(number).order("stop-oldest");
			this.addresses.set(number, start(number,
					List.of(this.addresses.get((number + 1) % members), this.addresses.get((number + 2) % members))));
		}
		return (System.nanoTime() - begin) / 1e9;
	}

	private String start(int number, List<String> seeds) throws IOException {
		Kind kind = (number % 10 != 0) ? Kind.MEMBER : (number % 20 == 0) ? Kind.SERVER : Kind.CALLER;
		return jvmOf(number).ask("start %s %s".formatted(seeds.isEmpty() ? "-" : String.join(",", seeds), kind),
				String.class);
	}

	private Jvm jvmOf(int number) {
		return this.jvms.get(number % this.jvms.size());
	}

}
