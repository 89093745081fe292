package io.rpcnet.benchmarks.chaos;

import java.time.Duration;

import io.rpcnet.benchmarks.harness.NodeProcess;

/**
 * What happens to a process.
 */
enum Disturbance {

	/** Nothing. */
	NONE("none", Duration.ZERO),

	/** It is killed, and started again. */
	KILL("sigkill", Duration.ZERO),

	/** It is stopped by SIGTERM, so that it drains, and started again. */
	RESTART("sigterm", Duration.ZERO),

	/** It stands still for a moment, as in a long garbage collection. */
	SHORT_STOP("sigstop-3s", Duration.ofSeconds(3)),

	/** It stands still for so long that others take it for dead. */
	LONG_STOP("sigstop-20s", Duration.ofSeconds(20));

	private final String label;

	private final Duration duration;

	Disturbance(String label, Duration duration) {
		this.label = label;
		this.duration = duration;
	}

	/**
	 * Disturb a process until it runs again.
	 * @param node the process
	 * @param seeds through whom it joins if it has to start again
	 * @throws Exception if that is not possible
	 */
	void happenTo(NodeProcess node, String seeds) throws Exception {
		if (this == KILL) {
			node.kill();
			node.start(seeds);
		}
		else if (this == RESTART) {
			node.stop();
			node.start(seeds);
		}
		else {
			node.freeze(this.duration);
		}
	}

	@Override
	public String toString() {
		return this.label;
	}

}
