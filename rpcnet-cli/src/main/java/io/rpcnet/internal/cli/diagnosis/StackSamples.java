package io.rpcnet.internal.cli.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.diagnosis.Recent.Place;
import io.rpcnet.internal.cli.diagnosis.Recent.Wait;

/**
 * Stack samples of handlers, grouped by their frames.
 *
 * @param groups the groups, the most frequent first
 */
record StackSamples(List<Group> groups) {

	/** Group the samples that nodes have recorded for slow calls. */
	static StackSamples ofWaits(Stream<Wait> waits) {
		return of(waits.map((wait) -> new Group(wait.frames(), wait.running(), wait.count(), "")));
	}

	/** Group the current places of running handlers, each of which is one sample. */
	static StackSamples ofPlaces(Stream<Place> places) {
		return of(places.map((place) -> new Group(place.frames(), place.running(), 1, place.lockOwner())));
	}

	private static StackSamples of(Stream<Group> samples) {
		return new StackSamples(
				Lists.group(samples.filter((sample) -> !sample.frames().isEmpty()).toList(), Group::frames)
					.values()
					.stream()
					.flatMap((same) -> same.stream().reduce(Group::plus).stream())
					.sorted(Comparator.comparingLong(Group::count).reversed())
					.toList());
	}

	long total() {
		return Lists.sum(this.groups, Group::count);
	}

	/**
	 * Return the groups that may show the cause, however rare they are. A wait for a pool
	 * is only a symptom, because the other handlers may hold what the pool has lent.
	 */
	Stream<Group> possibleCauses() {
		return this.groups.stream().filter((group) -> !Place.isInPool(group.frames()));
	}

	/** Describe a group and its share of the samples. */
	String describe(Group group) {
		return "%s in %s, %s of %s samples".formatted(group.running() ? "Running" : "Waiting", group.frames(),
				group.count(), total());
	}

	/**
	 * The samples with the same frames.
	 *
	 * @param frames the stack frames
	 * @param running whether the thread was running in every sample
	 * @param count the number of samples
	 * @param lockOwner the thread that holds the awaited lock, or an empty string
	 */
	record Group(String frames, boolean running, long count, String lockOwner) {

		private Group plus(Group other) {
			return new Group(this.frames, this.running && other.running, this.count + other.count,
					this.lockOwner.isEmpty() ? other.lockOwner : this.lockOwner);
		}

	}

}
