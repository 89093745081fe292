package io.rpcnet.internal.cli.diagnosis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.diagnosis.Recent.Busy;
import io.rpcnet.internal.cli.diagnosis.Recent.Place;
import io.rpcnet.internal.cli.diagnosis.Recent.Wait;

/**
 * Describes where slow handlers were found.
 */
final class Waits {

	private static final int MAX_PLACES = 2;

	private static final int MAX_EXCEPTIONS = 2;

	/** A rare place counts here: its handlers may hold what the others wait for. */
	private static final int MAX_RUNNING_PLACES = 3;

	/** A place with a smaller share of the samples is a coincidence. */
	private static final double MIN_SHARE = 0.2;

	private Waits() {
	}

	/**
	 * Return a line for the most frequent place, and for the next unless it is rare. If
	 * these are waits for a pool, add the most frequent other place, even a rare one: its
	 * handlers may hold the pool.
	 */
	static List<String> describe(Stream<Wait> samples) {
		List<Wait> all = samples.filter((sample) -> !sample.frames().isEmpty()).toList();
		long total = count(all);
		List<List<Wait>> places = Lists.group(all, Wait::frames)
			.values()
			.stream()
			.sorted(Comparator.comparingLong(Waits::count).reversed())
			.toList();
		double needed = Math.min(MIN_SHARE * total, Lists.max(places, Waits::count));
		List<List<Wait>> shown = new ArrayList<>(
				places.stream().limit(MAX_PLACES).filter((same) -> count(same) >= needed).toList());
		if (shown.stream().allMatch(Waits::waitForPool)) {
			places.stream().filter((same) -> !waitForPool(same)).findFirst().ifPresent(shown::add);
		}
		return shown.stream()
			.map((same) -> line(same.get(0).frames(), same.stream().allMatch(Wait::running), count(same), total))
			.toList();
	}

	private static long count(List<Wait> samples) {
		return Lists.sum(samples, Wait::count);
	}

	private static boolean waitForPool(List<Wait> same) {
		return Place.isInPool(same.get(0).frames());
	}

	/**
	 * Return a line for each of the most frequent places of running handlers, and for the
	 * owners of their locks. Waits for a pool are last, because the others may hold it.
	 */
	static List<String> ofRunning(List<Busy> handlers) {
		List<Place> all = handlers.stream()
			.flatMap((busy) -> busy.places().stream())
			.filter((place) -> !place.frames().isEmpty())
			.toList();
		List<String> lines = new ArrayList<>();
		Lists.group(all, Place::frames)
			.values()
			.stream()
			.sorted(Comparator.comparing((List<Place> same) -> same.get(0).waitsForPool())
				.thenComparingInt((same) -> -same.size()))
			.limit(MAX_RUNNING_PLACES)
			.forEach((same) -> {
				lines.add(line(same.get(0).frames(), same.stream().allMatch(Place::running), same.size(), all.size()));
				same.stream()
					.map(Place::lockOwner)
					.filter((owner) -> !owner.isEmpty())
					.findFirst()
					.ifPresent((owner) -> lines.add("The lock is held by the thread " + owner));
			});
		return lines;
	}

	/**
	 * Describe the outgoing calls of nodes that do not end, for which their handlers may
	 * wait.
	 */
	static Optional<String> ofOwnCalls(Stream<Report> nodes) {
		List<Recent.PileUp> calls = nodes.flatMap((node) -> node.recent.pileUps(Side.CLIENT).stream()).toList();
		return calls.isEmpty() ? Optional.empty() : Optional
			.of("The node's own calls of %s do not end either".formatted(Lists.names(calls, Recent.PileUp::route)));
	}

	/**
	 * Describe the most frequent exceptions that handlers have thrown after their calls
	 * had ended. They often tell what the handlers have waited for.
	 */
	static List<String> ofLateFailures(Stream<Report> nodes, Collection<String> routes) {
		List<Failure> late = nodes.flatMap((node) -> node.late.stream())
			.filter((failure) -> routes.contains(failure.route))
			.sorted(Comparator.comparingLong((failure) -> failure.age))
			.toList();
		return Lists.group(late, (failure) -> RootCause.of(failure).map(RootCause::toString).orElse(failure.subject))
			.values()
			.stream()
			.sorted(Comparator.comparingLong((same) -> -Failure.count(same)))
			.limit(MAX_EXCEPTIONS)
			.map((same) -> "%s threw %s after the calls had ended: %s".formatted(
					Lists.names(same, (failure) -> failure.route), Lists.count(Failure.count(same), "exception"),
					same.stream()
						.map((failure) -> failure.detail)
						.filter((detail) -> !detail.isEmpty())
						.findFirst()
						.orElse(same.get(0).subject)))
			.toList();
	}

	/**
	 * Describe the better evidence. Samples cover more calls, but neither overdue
	 * handlers nor the owners of locks.
	 */
	static List<String> ofBoth(List<Busy> running, Stream<Wait> samples) {
		List<String> present = ofRunning(running);
		List<String> sampled = describe(samples);
		boolean showsMore = running.stream()
			.anyMatch((busy) -> busy.places()
				.stream()
				.anyMatch((place) -> busy.overdue() > 0 || !place.lockOwner().isEmpty()));
		if (showsMore || sampled.isEmpty()) {
			return present;
		}
		return Stream.concat(sampled.stream(), ofOldest(running, sampled)).toList();
	}

	// The oldest handler may hold the connection or the lock that the others wait for
	static Stream<String> ofOldest(List<Busy> running, List<String> sampled) {
		return running.stream()
			.max(Comparator.comparingLong(Busy::millis))
			.stream()
			.flatMap((busy) -> busy.places().stream().limit(1))
			.filter((place) -> !place.frames().isEmpty()
					&& sampled.stream().noneMatch((line) -> line.contains(place.frames())))
			.map((place) -> "The oldest handler is in " + place.frames());
	}

	private static String line(String frames, boolean running, long count, long total) {
		return "%s in %s, %s of %s samples".formatted(running ? "Running" : "Waiting", frames, count, total);
	}

}
