package io.rpcnet.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Measures the CPU time that the hypervisor gives to other virtual machines. The load
 * average does not show it.
 */
final class StealTime {

	/** The columns of {@code /proc/stat} up to "steal". Later ones repeat their time. */
	private static final int COLUMNS = 8;

	private final long[] start = ticks();

	/**
	 * Return the percentage of CPU time that was stolen since this object was created, or
	 * nothing on systems other than Linux.
	 */
	OptionalDouble percent() {
		long[] now = ticks();
		if (now.length < COLUMNS || this.start.length < COLUMNS) {
			return OptionalDouble.empty();
		}
		long total = 0;
		for (int i = 0; i < COLUMNS; i++) {
			total += now[i] - this.start[i];
		}
		return OptionalDouble.of(100.0 * (now[COLUMNS - 1] - this.start[COLUMNS - 1]) / Math.max(total, 1));
	}

	private static long[] ticks() {
		try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
			return lines.limit(1)
				.flatMap((line) -> Stream.of(line.split(" +")).skip(1))
				.mapToLong(Long::parseLong)
				.toArray();
		}
		catch (IOException ex) {
			return new long[0];
		}
	}

}
