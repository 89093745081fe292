package io.rpcnet.benchmarks.chaos;

import org.jspecify.annotations.Nullable;

/**
 * A time in which one process is disturbed, or none. The two kinds alternate.
 */
final class Phase {

	private final Disturbance disturbance;

	private volatile @Nullable Phase next;

	Phase(Disturbance disturbance) {
		this.disturbance = disturbance;
	}

	/**
	 * End this phase.
	 * @param disturbance what happens in the next one
	 * @return the next phase
	 */
	Phase then(Disturbance disturbance) {
		Phase following = new Phase(disturbance);
		this.next = following;
		return following;
	}

	/**
	 * Return what has disturbed a call that began in this phase, and ends now.
	 * @return the disturbance of this phase, or else the first one after it
	 */
	Disturbance disturbance() {
		Phase following = this.next;
		return (this.disturbance == Disturbance.NONE && following != null) ? following.disturbance : this.disturbance;
	}

}
