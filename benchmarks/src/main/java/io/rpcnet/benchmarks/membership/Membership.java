package io.rpcnet.benchmarks.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Measurement;
import io.rpcnet.benchmarks.harness.Sample;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Counts how often members take living ones for dead.
 *
 * @since 0.1.0
 */
public final class Membership extends Tool {

	/** With pauses, so many JVMs share the members, and one stands still at a time. */
	private static final int JVMS = 10;

	/** A member has two sockets for each other member, and a process has a limit. */
	private static final int SOCKETS_PER_JVM = 18_000;

	private static final Duration PAUSE = Duration.ofSeconds(5);

	private static final Duration STARTING = Duration.ofMinutes(3);

	private static final Duration JOINING = Duration.ofSeconds(30);

	private static final Duration DETECTION = Duration.ofSeconds(50);

	/** Longer than the suspicion of a member that the last change has caused. */
	private static final Duration SETTLING = Duration.ofSeconds(20);

	private static final int SEEDS = 2;

	private static final Entrant<String> CURRENT = Entrant.of("rpcnet");

	private final int members;

	private final int loops;

	private final int loss;

	private final boolean pauses;

	private final int kills;

	private final boolean restarts;

	private final Duration duration;

	private final int rounds;

	private final List<Entrant<String>> libraries = new ArrayList<>(CURRENT.earlier());

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private final List<Map<String, Object>> results = new ArrayList<>();

	private Membership(Arguments given) {
		super("membership");
		this.members = given.number("--members", 300, 24);
		this.loops = given.has("--loops") ? given.number("--loops", 1000, 1) : 0;
		this.loss = given.has("--loss") ? given.number("--loss", 99, 1) : 0;
		this.pauses = given.has("--pauses");
		this.kills = given.has("--kills") ? given.number("--kills", 1000, 1) : 0;
		this.restarts = given.has("--restarts");
		this.duration = Duration.ofSeconds(given.number("--seconds", 100_000, 60));
		this.rounds = given.number("--rounds", 99, 1);
		this.json = Path.of(given.text("--json", "membership.json"));
		if (this.pauses && (this.kills > 0 || this.members % JVMS != 0)) {
			throw new IllegalArgumentException(
					"'--pauses' needs a number of members that %d divides, and no '--kills'".formatted(JVMS));
		}
		if (this.restarts
				&& (this.pauses || this.loops + this.loss + this.kills > 0 || this.members < Fleet.MIN_MEMBERS)) {
			throw new IllegalArgumentException(
					"'--restarts' needs at least %d members, and no '--loops', '--loss', '--pauses' or '--kills'"
						.formatted(Fleet.MIN_MEMBERS));
		}
		if (!given.has("--only-before")) {
			this.libraries.add(CURRENT);
		}
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/membership}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("membership", arguments,
				(given) -> new Membership(new Arguments(given, Set.of("--pauses", "--restarts", "--only-before"),
						Set.of("--members", "--loops", "--loss", "--kills", "--seconds", "--rounds", "--json"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		System.out.println(Surroundings.head(this.root));
		System.out.printf("%d members, %d busy loops, %d %% of messages lost%s%n%n", this.members, this.loops,
				this.loss, this.pauses ? ", a tenth paused for %d s at a time".formatted(PAUSE.toSeconds()) : "");
		System.out.print(format("%-17s%16s%14s%16s%14s%18s%n", "", "one view after", "living lost", "killed: known",
				"CPU/member", "segments/member"));
		this.root.put("results", this.results);
		for (int round = 0; round < this.rounds; round++) {
			for (Entrant<String> library : this.libraries) {
				attempt(library.toString(), () -> measure(library, certificates));
			}
		}
		System.out.println();
		write(this.root, this.json);
	}

	private void measure(Entrant<String> library, Certificates certificates) throws Exception {
		BusyLoops busy = new BusyLoops();
		List<Jvm> jvms = new ArrayList<>();
		Thread end = new Thread(() -> jvms.forEach(Jvm::close));
		Runtime.getRuntime().addShutdownHook(end);
		try {
			for (int i = 0; i < jvmCount(); i++) {
				jvms.add(MembersProcess.start(library, certificates, this.loss));
			}
			if (this.restarts) {
				measureFleet(library, jvms);
				return;
			}
			String seeds = join(jvms);
			if (this.loops > 0) {
				for (Jvm jvm : jvms) {
					jvm.giveWay();
				}
				busy.start(this.loops);
			}
			Double joined = awaitOneView(jvms, this.members);
			List<Sample> before = use(jvms);
			List<Double> known = kill(jvms, seeds);
			if (this.kills == 0) {
				stay(jvms);
			}
			print(library, joined, sum(jvms, "lost"), known, before, use(jvms));
		}
		finally {
			busy.end();
			jvms.forEach(Jvm::close);
			Runtime.getRuntime().removeShutdownHook(end);
		}
	}

	private void measureFleet(Entrant<String> library, List<Jvm> jvms) throws Exception {
		Fleet fleet = new Fleet(jvms);
		double joining = fleet.join(this.members);
		Double joined = awaitOneView(jvms, this.members);
		pauseCalls(jvms, true);
		TimeUnit.NANOSECONDS.sleep(SETTLING.toNanos());
		List<Sample> before = use(jvms);
		stay(jvms);
		List<Sample> after = use(jvms);
		long heap = sum(jvms, "heap") / this.members;
		long descriptors = sum(jvms, "descriptors") / this.members;
		pauseCalls(jvms, false);
		double restarting = fleet.restart();
		TimeUnit.NANOSECONDS.sleep(SETTLING.toNanos());
		boolean oneView = awaitOneView(jvms, this.members) != null;
		long lost = sum(jvms, "lost");
		long calls = sum(jvms, "calls");
		long failed = sum(jvms, "failed-calls");
		print(library, joined, lost, List.of(), before, after)
			.putAll(Map.of("secondsToJoin", joining, "secondsToRestart", restarting, "calls", calls, "failedCalls",
					failed, "heapPerMember", heap, "descriptorsPerMember", descriptors));
		System.out.print(format(
				"  joined in %.0f s, restarted in %.0f s; %d of %d calls failed; "
						+ "%d KB of heap and %d descriptors per member%n",
				joining, restarting, failed, calls, heap / 1024, descriptors));
		if (lost + failed > 0 || joined == null || !oneView) {
			problem("%s removed a live member, failed a call or did not reach one view".formatted(library));
		}
	}

	private static void pauseCalls(List<Jvm> jvms, boolean paused) throws IOException {
		for (Jvm jvm : jvms) {
			jvm.order("pause-calls " + paused);
		}
	}

	private int jvmCount() {
		return this.pauses ? JVMS : (int) Math.ceil(2.0 * this.members * this.members / SOCKETS_PER_JVM);
	}

	private String join(List<Jvm> jvms) throws Exception {
		List<String> addresses = new ArrayList<>();
		while (addresses.size() < Math.min(SEEDS, this.members)) {
			addresses.add(start(jvms.get(addresses.size() % jvms.size()), String.join(",", addresses)));
		}
		String seeds = String.join(",", addresses);
		for (int first = addresses.size(); first < this.members; first += jvms.size()) {
			int end = Math.min(first + jvms.size(), this.members);
			startOneEach(IntStream.range(first, end).mapToObj((i) -> jvms.get(i % jvms.size())).toList(), seeds);
			// All members share this machine, so joins must not outrun its processors
			if (jvms.size() > 1 && end < this.members) {
				awaitOneView(jvms, end);
			}
		}
		return seeds;
	}

	private static void startOneEach(List<Jvm> jvms, String seeds) throws IOException {
		jvms.forEach((jvm) -> jvm.say("start " + seeds));
		for (Jvm jvm : jvms) {
			jvm.hear(String.class, STARTING);
		}
	}

	private static String start(Jvm jvm, String seeds) throws IOException {
		return jvm.ask("start " + (seeds.isEmpty() ? "-" : seeds), String.class);
	}

	/** Return the seconds until all see all; null if that took too long. */
	private static @Nullable Double awaitOneView(List<Jvm> jvms, int size) throws Exception {
		long begin = System.nanoTime();
		while (System.nanoTime() - begin < JOINING.toNanos()) {
			long others = 0;
			for (Jvm jvm : jvms) {
				others += jvm.ask("see " + size, Long.class);
			}
			if (others == 0) {
				return (System.nanoTime() - begin) / 1e9;
			}
			TimeUnit.MILLISECONDS.sleep(100);
		}
		return null;
	}

	private void stay(List<Jvm> jvms) throws Exception {
		long end = System.nanoTime() + this.duration.toNanos();
		int last = -1;
		while (this.pauses && System.nanoTime() < end) {
			int next = ThreadLocalRandom.current().nextInt(jvms.size());
			if (next != last) {
				jvms.get(next).freeze(PAUSE);
				last = next;
			}
		}
		TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
	}

	private List<Double> kill(List<Jvm> jvms, String seeds) throws Exception {
		List<Double> known = new ArrayList<>();
		for (int i = 0; i < this.kills; i++) {
			known.add(killYoungest(jvms));
			start(jvms.get(0), seeds);
			awaitOneView(jvms, this.members);
		}
		return known;
	}

	/** Kill a member, and return after how many seconds no other member sees it. */
	private static double killYoungest(List<Jvm> jvms) throws Exception {
		String label = jvms.get(0).ask("youngest", String.class);
		for (Jvm jvm : jvms) {
			jvm.order("expect-failure " + label);
		}
		long begin = System.nanoTime();
		jvms.get(0).order("kill " + label);
		for (Jvm jvm : jvms) {
			while (jvm.ask("sees " + label, Boolean.class)) {
				if (System.nanoTime() - begin > DETECTION.toNanos()) {
					throw new IOException("members still see a killed one after %d s".formatted(DETECTION.toSeconds()));
				}
				TimeUnit.MILLISECONDS.sleep(50);
			}
		}
		return (System.nanoTime() - begin) / 1e9;
	}

	private static long sum(List<Jvm> jvms, String command) throws IOException {
		long sum = 0;
		for (Jvm jvm : jvms) {
			sum += jvm.ask(command, Long.class);
		}
		return sum;
	}

	private static List<Sample> use(List<Jvm> jvms) throws IOException {
		List<Sample> samples = new ArrayList<>();
		for (Jvm jvm : jvms) {
			samples.add(jvm.ask("use", Sample.class));
		}
		return samples;
	}

	private Map<String, Object> print(Entrant<String> library, @Nullable Double joined, long lost, List<Double> known,
			List<Sample> before, List<Sample> after) {
		double processors = 0;
		for (int i = 0; i < before.size(); i++) {
			processors += after.get(i).since(before.get(i)).processors();
		}
		Sample first = after.get(0).since(before.get(0));
		double segments = first.segments() * 1e9 / first.nanos() / this.members;
		Double median = known.isEmpty() ? null
				: Measurement.median(known.stream().mapToDouble(Double::doubleValue).sorted().toArray());
		Map<String, Object> result = new LinkedHashMap<>();
		result.put("library", library.label());
		result.put("secondsToOneView", joined);
		result.put("livingMembersLost", lost);
		result.put("secondsUntilKilledIsKnown", known);
		result.put("processorsPerMember", processors / this.members);
		result.put("segmentsPerSecondAndMember", segments);
		this.results.add(result);
		System.out.print(format("%-17s%16s%14d%16s%14s%18s%n", library, seconds(joined), lost, seconds(median),
				format("%.2f %%", 100 * processors / this.members), format("%.1f/s", segments)));
		return result;
	}

	private static String seconds(@Nullable Double seconds) {
		return (seconds != null) ? format("%.1f s", seconds) : "-";
	}

}
