package io.rpcnet.internal.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.net.HostAndPort;

/**
 * The state of the seeds and of the addresses that each resolves to. Thread-safe.
 */
final class SeedStates {

	private static final int MAX_SHOWN = 3;

	// By seed, then by resolved address
	private final Map<HostAndPort, Map<String, AddressState>> states = new LinkedHashMap<>();

	private final CompletableFuture<Void> decided = new CompletableFuture<>();

	SeedStates(List<HostAndPort> seeds) {
		seeds.forEach((seed) -> this.states.put(seed, Map.of(seed.toString(), new AddressState())));
	}

	/**
	 * Return a future that completes when each seed has failed, or on
	 * {@link #stopWaiting()}.
	 */
	CompletionStage<Void> decided() {
		return this.decided;
	}

	/**
	 * Complete the future without waiting for the remaining seeds.
	 */
	void stopWaiting() {
		this.decided.complete(null);
	}

	/**
	 * Set the addresses that a seed resolves to, without those of this node.
	 */
	void found(HostAndPort seed, List<String> addresses) {
		synchronized (this) {
			Map<String, AddressState> before = this.states.getOrDefault(seed, Map.of());
			Map<String, AddressState> now = new LinkedHashMap<>();
			addresses.forEach((address) -> now.put(address, before.getOrDefault(address, new AddressState())));
			this.states.put(seed, now);
		}
		stopWaitingIfAllFailed();
	}

	/**
	 * Record that a seed cannot be looked up.
	 */
	void unknown(HostAndPort seed) {
		found(seed, List.of(seed.toString()));
		failed(seed.toString(), "has a host name that cannot be resolved.");
	}

	/**
	 * Record that a SYNC was sent to an address.
	 */
	synchronized void syncSent(String address) {
		at(address).forEach((state) -> state.syncsSent++);
	}

	/**
	 * Record why an address does not respond.
	 * @param obstacle the reason, as a sentence without its subject, which is the address
	 */
	void failed(String address, String obstacle) {
		synchronized (this) {
			at(address).forEach((state) -> {
				state.obstacle = obstacle;
				state.syncsSent = 0;
			});
		}
		stopWaitingIfAllFailed();
	}

	/**
	 * Return whether a seed resolves to an address.
	 */
	synchronized boolean contains(String address) {
		return !at(address).isEmpty();
	}

	/**
	 * Return whether the seeds resolve to no address besides those of members.
	 */
	synchronized boolean isEmpty() {
		return addresses().findAny().isEmpty();
	}

	private List<AddressState> at(String address) {
		return this.states.values().stream().map((known) -> known.get(address)).filter(Objects::nonNull).toList();
	}

	private void stopWaitingIfAllFailed() {
		if (haveAllFailed()) {
			stopWaiting();
		}
	}

	private synchronized boolean haveAllFailed() {
		return addresses().allMatch((address) -> address.getValue().obstacle != null);
	}

	private Stream<Map.Entry<String, AddressState>> addresses() {
		return this.states.values().stream().flatMap((addresses) -> addresses.entrySet().stream());
	}

	/**
	 * Describe the state of the first few addresses, with one sentence for each.
	 * @param noResponse the sentence for an address that accepts SYNC but sends no
	 * SYNC_ACK
	 */
	synchronized String describe(String noResponse) {
		return addresses().limit(MAX_SHOWN)
			.map((entry) -> entry.getKey() + " " + entry.getValue().describe(noResponse))
			.collect(Collectors.joining(" "));
	}

	private static final class AddressState {

		private @Nullable String obstacle;

		private int syncsSent;

		// A peer that rejects this node's certificate accepts one SYNC before it closes
		private String describe(String noResponse) {
			return (this.obstacle != null && this.syncsSent < 2) ? this.obstacle : noResponse;
		}

	}

}
