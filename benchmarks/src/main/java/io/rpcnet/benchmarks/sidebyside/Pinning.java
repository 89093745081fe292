package io.rpcnet.benchmarks.sidebyside;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives each JVM of a contender a separate processor. Otherwise, the cost of a call
 * depends on where the scheduler puts the threads: waking a thread on the same processor
 * is much cheaper.
 *
 * @param processors the numbers of the processors; empty if the JVMs are not pinned
 */
record Pinning(List<Integer> processors) {

	static final Pinning NONE = new Pinning(List.of());

	private static final String ALLOWED = "Cpus_allowed_list:";

	/**
	 * Return a pinning to the processors that this process may use.
	 * @return {@link #NONE} without Linux, {@code taskset} or a second processor
	 */
	static Pinning ifPossible() {
		try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
			List<Integer> allowed = status.filter((line) -> line.startsWith(ALLOWED))
				.flatMap((line) -> Stream.of(line.substring(ALLOWED.length()).strip().split(",")))
				.flatMap(Pinning::range)
				.toList();
			return (allowed.size() > 1 && hasTaskset()) ? new Pinning(allowed) : NONE;
		}
		catch (IOException ex) {
			return NONE;
		}
	}

	private static Stream<Integer> range(String range) {
		String[] ends = range.split("-");
		return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])).boxed();
	}

	private static boolean hasTaskset() {
		return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
			.anyMatch((directory) -> Files.isExecutable(Path.of(directory, "taskset")));
	}

	boolean isActive() {
		return !this.processors.isEmpty();
	}

	/**
	 * Return the command that starts a JVM on its processor.
	 * @param jvm the position of the JVM among those of its contender, from 0
	 * @return the words before {@code java}
	 */
	List<String> launcher(int jvm) {
		return isActive()
				? List.of("taskset", "--cpu-list", this.processors.get(jvm % this.processors.size()).toString())
				: List.of();
	}

}
