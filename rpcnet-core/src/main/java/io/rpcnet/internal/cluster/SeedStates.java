package io.rpcnet.internal.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.net.HostAndPort;

/**
 * The state of the seeds and of the addresses that each resolves to. Thread-safe.
 */
final class SeedStates {

	private static final int MOST_SHOWN = 3;

	// By seed, then by resolved address
	private final Map<HostAndPort, Map<String, Answer>> answers = new LinkedHashMap<>();

	private final CompletableFuture<Void> decided = new CompletableFuture<>();

	SeedStates(List<HostAndPort> seeds) {
		seeds.forEach((seed) -> this.answers.put(seed, Map.of(seed.toString(), new Answer())));
	}

	/**
	 * Return a future that completes when each seed has failed, or on {@link #decide()}.
	 */
	CompletionStage<Void> decided() {
		return this.decided;
	}

	/**
	 * Complete the future without waiting for more answers.
	 */
	void decide() {
		this.decided.complete(null);
	}

	/**
	 * Set the addresses that a seed resolves to, without those of this node.
	 */
	void found(HostAndPort seed, List<String> addresses) {
		synchronized (this.answers) {
			Map<String, Answer> before = this.answers.getOrDefault(seed, Map.of());
			Map<String, Answer> now = new LinkedHashMap<>();
			addresses.forEach((address) -> now.put(address, before.getOrDefault(address, new Answer())));
			this.answers.put(seed, now);
		}
		decideIfHopeless();
	}

	/**
	 * Record that a seed cannot be looked up.
	 */
	void unknown(HostAndPort seed) {
		found(seed, List.of(seed.toString()));
		failed(seed.toString(), "has a host name that cannot be resolved.");
	}

	/**
	 * Record that a question was sent to an address.
	 */
	void taken(String address) {
		synchronized (this.answers) {
			at(address).forEach((answer) -> answer.taken++);
		}
	}

	/**
	 * Record why an address does not answer.
	 * @param obstacle the reason, as a sentence without its subject, which is the address
	 */
	void failed(String address, String obstacle) {
		synchronized (this.answers) {
			at(address).forEach((answer) -> {
				answer.obstacle = obstacle;
				answer.taken = 0;
			});
		}
		decideIfHopeless();
	}

	private List<Answer> at(String address) {
		return this.answers.values()
			.stream()
			.filter((addresses) -> addresses.containsKey(address))
			.map((addresses) -> addresses.get(address))
			.toList();
	}

	private void decideIfHopeless() {
		boolean hopeless;
		synchronized (this.answers) {
			hopeless = this.answers.values()
				.stream()
				.flatMap((addresses) -> addresses.values().stream())
				.allMatch((answer) -> answer.obstacle != null);
		}
		if (hopeless) {
			decide();
		}
	}

	/**
	 * Describe the state of the first few addresses, with one sentence for each.
	 * @param silence the sentence for an address that accepts questions but does not
	 * answer
	 */
	String describe(String silence) {
		synchronized (this.answers) {
			return this.answers.values()
				.stream()
				.flatMap((addresses) -> addresses.entrySet().stream())
				.limit(MOST_SHOWN)
				.map((entry) -> entry.getKey() + " " + entry.getValue().describe(silence))
				.collect(Collectors.joining(" "));
		}
	}

	private static final class Answer {

		private @Nullable String obstacle;

		private int taken;

		// A peer that refuses this node's certificate still accepts one question before
		private String describe(String silence) {
			return (this.obstacle != null && this.taken < 2) ? this.obstacle : silence;
		}

	}

}
