package io.rpcnet.internal.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.internal.net.HostAndPort;

/**
 * Remembers members that disappeared without leaving. They may still be alive behind a
 * failed network, so this node asks them from time to time, and a split cluster comes
 * together without a seed. Thread-safe.
 */
final class LostMembers implements EarlierMembers {

	private static final int MAX_MEMBERS = 200;

	private static final long REMEMBERED = Duration.ofDays(1).toNanos();

	private static final long RECENT = Duration.ofHours(1).toNanos();

	/** How much less often a member is asked that was lost long ago. */
	private static final int RARELY = 10;

	private final LongSupplier clock;

	// By address, the oldest first
	private final Map<String, Loss> lost = new LinkedHashMap<>();

	/**
	 * Create an empty list.
	 * @param clock the time in nanoseconds, from any origin
	 */
	LostMembers(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Remember a node that has failed, and forget one that has an address again.
	 */
	synchronized void changed(ClusterEvent event) {
		String address = event.node().gossipAddress();
		this.lost.remove(address);
		if (event instanceof NodeFailed) {
			this.lost.put(address, new Loss(event.node(), this.clock.getAsLong()));
			if (this.lost.size() > MAX_MEMBERS) {
				this.lost.remove(this.lost.keySet().iterator().next());
			}
		}
	}

	/**
	 * Return the member that was lost at an address, or null.
	 */
	synchronized @Nullable Node at(String address) {
		Loss loss = this.lost.get(address);
		return (loss != null) ? loss.node : null;
	}

	@Override
	public synchronized List<HostAndPort> addresses() {
		List<HostAndPort> addresses = new ArrayList<>();
		Iterator<Map.Entry<String, Loss>> entries = this.lost.entrySet().iterator();
		while (entries.hasNext()) {
			Map.Entry<String, Loss> entry = entries.next();
			long age = this.clock.getAsLong() - entry.getValue().time;
			HostAndPort address = HostAndPort.parse(entry.getKey());
			if (address == null || age > REMEMBERED) {
				entries.remove();
			}
			else if (age < RECENT || ThreadLocalRandom.current().nextInt(RARELY) == 0) {
				addresses.add(address);
			}
		}
		return addresses;
	}

	/**
	 * Return the addresses of all lost members.
	 */
	synchronized Set<String> all() {
		return Set.copyOf(this.lost.keySet());
	}

	private record Loss(Node node, long time) {

	}

}
