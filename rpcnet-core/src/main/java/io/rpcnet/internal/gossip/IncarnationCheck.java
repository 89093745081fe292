package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

import reactor.core.scheduler.Scheduler;

/**
 * Asks a member for its incarnation after {@link KnownMembers} has rejected a record that
 * is too far ahead. The record may be forged, or this node may have missed many changes.
 * <p>
 * The request is a SYNC with a secret correlation id, which the engine copies into its
 * SYNC_ACK. The sender header would prove nothing, because any node can forge it. Each
 * response lists all members, so this node asks only one member per second, in turn. If
 * the response is lost, the next rejected record causes another request. Runs on the
 * thread of the engine.
 */
final class IncarnationCheck {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	// The ids of members, the longest waiting first
	private final Set<String> waiting = new LinkedHashSet<>();

	private final CoalescingTask next;

	private final Consumer<String> sync;

	/**
	 * Create a check.
	 * @param sync sends the request to the member with an id
	 */
	IncarnationCheck(Scheduler engine, Consumer<String> sync) {
		this.next = new CoalescingTask(engine, INTERVAL, this::askNext);
		this.sync = sync;
	}

	void confirm(String id) {
		this.waiting.add(id);
		this.next.request();
	}

	void gone(String id) {
		this.waiting.remove(id);
	}

	private void askNext() {
		this.waiting.stream().findFirst().ifPresent((id) -> {
			this.waiting.remove(id);
			this.sync.accept(id);
		});
		if (!this.waiting.isEmpty()) {
			this.next.request();
		}
	}

}
