package io.rpcnet.benchmarks.membership;

import java.util.stream.IntStream;

/**
 * Threads that never rest, and so take processor time from all others.
 */
final class BusyLoops {

	private volatile boolean over;

	void start(int number) {
		IntStream.range(0, number).forEach((i) -> {
			Thread loop = new Thread(this::spin, "busy-loop-" + i);
			loop.setDaemon(true);
			loop.start();
		});
	}

	private void spin() {
		while (!this.over) {
			Thread.onSpinWait();
		}
	}

	void end() {
		this.over = true;
	}

}
