package io.rpcnet.internal.cli.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import io.rpcnet.internal.cli.diagnosis.Recent.Place;

/**
 * A pool or a lock for which the handlers of a failing method wait. The methods that fail
 * for lack of one resource are one problem.
 *
 * @param applications the applications in which the method fails
 * @param frame the line of code in which the handlers are blocked
 * @param held whether other handlers of the method are at work, and so may hold the pool.
 * Such methods are a separate problem from their victims
 */
record AwaitedResource(Set<String> applications, String frame, boolean held) {

	/** The remaining handlers may be those that hold the resource. */
	private static final double MIN_WAITING_SHARE = 0.5;

	/** Find the resource, which is the same on all nodes where the method fails alike. */
	static Optional<AwaitedResource> of(Failure origin, List<Report> reports) {
		if (origin.isOutgoing()) {
			return Optional.empty();
		}
		List<Failure> alike = Failure.of(reports)
			.filter((other) -> other.side == origin.side && other.route.equals(origin.route))
			.filter((other) -> other.reason == origin.reason && other.subject.equals(origin.subject))
			.filter(Failure::isDelay)
			.toList();
		List<Place> places = alike.stream()
			.flatMap((failure) -> failure.node.recent.busyOf(failure.route).filter(failure::coincidesWith))
			.flatMap((busy) -> busy.places().stream())
			.toList();
		Set<String> applications = alike.stream().map((one) -> one.node.application).collect(Collectors.toSet());
		return Lists.group(places.stream().filter(AwaitedResource::identifiesResource).toList(), Place::awaited)
			.values()
			.stream()
			.filter((same) -> same.size() >= MIN_WAITING_SHARE * places.size())
			.findFirst()
			.map((same) -> new AwaitedResource(applications, same.get(0).awaited(),
					same.get(0).waitsForPool() && !places.stream().allMatch(Place::waitsForPool)));
	}

	// A frame without a line, such as CompletableFuture.join, may wait for anything
	private static boolean identifiesResource(Place place) {
		return place.blocked() && place.awaited().endsWith(")");
	}

}
