package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.MethodLatency;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * Tracks the attempts of one call, and decides whether and when another attempt follows.
 * Created when the first attempt fails or its node is unresponsive, which is rare.
 * <p>
 * Several attempts may be in flight at a time, because an unresponsive node may still
 * respond. The first response ends the call, and {@link #close} cancels the other
 * attempts. Thread-safe.
 */
final class RetryCoordinator {

	/** The number of attempts of a call that nodes reject without executing it. */
	private static final int MAX_UNEXECUTED = 3;

	/** The number of further attempts on nodes that have not been ready yet. */
	private static final int MAX_LAST_RESORTS = 3;

	/** After this many lost connections, the call itself may be crashing the nodes. */
	private static final int MAX_LOST = 2;

	/**
	 * The longest first wait until the only node of a large request may have memory for
	 * it.
	 */
	private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** That wait doubles with each rejection, this many times. */
	private static final int MEMORY_DOUBLINGS = 3;

	private final ClientCall call;

	private final RetryPolicy policy;

	private final RetryBudget budget;

	/**
	 * The ids of nodes that rejected the call without executing it, and the names of
	 * regions that have no worker for it.
	 */
	private final Set<String> rejecting = new HashSet<>();

	/** The ids of nodes that failed the call, which get it again only if no other can. */
	private final Set<String> failing = new HashSet<>();

	private final List<AttemptSender> open = new ArrayList<>(2);

	private int sent = 1;

	private int lost;

	private int memoryWaits;

	private int lastResorts;

	/** The attempt that decided how the call ended, or else the last one. */
	private Attempt last;

	private @Nullable Throwable failure;

	private boolean decided;

	private boolean over;

	RetryCoordinator(ClientCall call, AttemptSender first) {
		this.call = call;
		this.policy = call.retryPolicy();
		this.budget = call.clientMethod().budget();
		this.last = first.attempt();
		this.open.add(first);
	}

	synchronized Attempt last() {
		return this.last;
	}

	/** Return the ids of nodes that must not get the call, as an immutable copy. */
	synchronized Set<String> rejecting() {
		return Set.copyOf(this.rejecting);
	}

	/** Return the ids of nodes that should not get the call, as an immutable copy. */
	synchronized Set<String> failing() {
		return Set.copyOf(this.failing);
	}

	private synchronized Set<String> avoided() {
		return LoadBalancingSelector.union(this.rejecting, this.failing);
	}

	/**
	 * Retry the call after an attempt has failed, if that is allowed.
	 * @param classified the reason for a retry, or null if at most a node that has not
	 * been ready yet may get the call
	 * @return false if the call has failed
	 */
	boolean recover(AttemptSender failed, @Nullable RetryReason classified, RemoteFailure failure) {
		boolean unexecuted = classified == RetryReason.UNEXECUTED || RetryClassifier.isRejected(this.call, failure);
		RetryReason reason = classified;
		NodeConnection lastResort;
		AttemptSender next;
		long delay;
		synchronized (this) {
			if (this.over || !this.open.remove(failed)) {
				// An abandoned attempt fails late
				return true;
			}
			this.last = failed.attempt();
			boolean exhausted = unexecuted && this.lastResorts > 0;
			delay = (reason == null || exhausted) ? -1 : delay(failed.attempt(), reason, failure);
			lastResort = (delay < 0 && unexecuted) ? takeLastResort(failed.attempt()) : null;
			if (lastResort != null) {
				reason = RetryReason.UNEXECUTED;
				delay = 0;
			}
			if (reason == null || delay < 0) {
				this.decided = reason == null || reason == RetryReason.REFUSED || this.open.isEmpty();
				return !this.decided;
			}
			avoid(failed.attempt(), reason, failure);
			this.failure = failure.cause();
			next = open(failed);
		}
		RpcStatus status = ClientFailures.decode(this.call, failure.cause()).status();
		if (reason == RetryReason.UNEXECUTED) {
			failed.attempt().responded(latency(), status, System.nanoTime());
		}
		else {
			failed.attempt().ended(latency(), status, System.nanoTime());
		}
		this.call.recordRetry(reason);
		if (delay == 0) {
			send(next, lastResort);
		}
		else {
			RpcScheduler.TIMERS.get().schedule(() -> send(next, null), delay, TimeUnit.NANOSECONDS);
		}
		return true;
	}

	/**
	 * Choose a node that has not been ready yet, for an unexecuted call that would
	 * otherwise fail.
	 * @return null if there is none, or the call has tried enough of them
	 */
	private @Nullable NodeConnection takeLastResort(Attempt rejected) {
		NodeConnection called = rejected.chosen();
		if (called == null || this.lastResorts == MAX_LAST_RESORTS) {
			return null;
		}
		Set<String> avoided = avoided();
		avoided.add(called.node().id());
		NodeConnection starting = selector().pickStarting(this.call.tags(), avoided, this.call.affinity());
		if (starting != null) {
			this.lastResorts++;
		}
		return starting;
	}

	/**
	 * Return the time until the next attempt in nanoseconds, or -1 if there must be none.
	 */
	private long delay(Attempt failed, RetryReason reason, RemoteFailure failure) {
		if (failure.isWithoutMemory()) {
			return canGoElsewhere(failed, failure) ? 0 : inTime(memoryDelay());
		}
		if (reason == RetryReason.UNEXECUTED) {
			boolean another = this.sent < Math.max(MAX_UNEXECUTED, this.policy.maxAttempts());
			return (another || isAskedOnce(failed, failure)) ? 0 : -1;
		}
		if (this.sent >= this.policy.maxAttempts()) {
			return -1;
		}
		if (reason == RetryReason.LOST) {
			return (++this.lost < MAX_LOST) ? 0 : -1;
		}
		long delay = inTime(
				this.policy.delay(this.sent, ClientFailures.decode(this.call, failure.cause()).retryAfter()));
		return (delay >= 0 && this.budget.tryTake(this.policy.budgetPercent(), System.nanoTime())) ? delay : -1;
	}

	// A call whose deadline is near still gets its short waits
	long memoryDelay() {
		long longest = MEMORY_NANOS << Math.min(this.memoryWaits++, MEMORY_DOUBLINGS);
		Duration remaining = this.call.deadline().remaining();
		return ThreadLocalRandom.current()
			.nextLong(
					(remaining != null) ? Math.max(MEMORY_NANOS, Math.min(longest, remaining.toNanos() / 8)) : longest);
	}

	/** Return a delay, or -1 if the call has ended by then. */
	private long inTime(long delay) {
		Duration remaining = this.call.deadline().remaining();
		return (remaining == null || remaining.toNanos() > delay) ? delay : -1;
	}

	/**
	 * Return whether a node lacks the method, or a region a worker. Each is asked only
	 * once, so the number of such attempts needs no limit.
	 */
	private static boolean isAskedOnce(Attempt failed, RemoteFailure failure) {
		NodeConnection called = failed.chosen();
		return failure.isWithoutWorker()
				|| (failure.hasStatus(RpcStatus.UNIMPLEMENTED) && called != null && called.directors() == null);
	}

	/**
	 * Return whether a call that a node has rejected without executing it can go to
	 * another node. Always true if the node drains, because a replacement may join.
	 */
	boolean canGoElsewhere(Attempt rejected, RemoteFailure failure) {
		NodeConnection called = rejected.chosen();
		if (failure.isNotForwarded()) {
			return called != null && findDirectorWithMoreWorkers(called);
		}
		boolean lacking = failure.hasStatus(RpcStatus.UNIMPLEMENTED);
		if (called == null || !(lacking || isFull(failure))) {
			return true;
		}
		Set<String> avoided = avoided();
		avoided.add(rejecting(called, failure));
		NodeConnection other = selector().pick(this.call.tags(), avoided, Set.of(), this.call.affinity());
		// Workers that are at capacity are no reason for failover to another region.
		// A node that is not ready gets the call only from takeLastResort()
		return other != null
				&& (lacking || (other.region() == null && !called.readiness().isBetterThan(other.readiness())));
	}

	/** Rule out all directors except those to which more workers are attached. */
	private boolean findDirectorWithMoreWorkers(NodeConnection called) {
		if (called.directors() == null || called.region() != null) {
			return false;
		}
		Set<String> seen = new HashSet<>(rejecting());
		Set<String> lacking = new HashSet<>();
		boolean found = false;
		for (NodeConnection next = called; next != null; next = selector().pick(this.call.tags(), Set.copyOf(seen),
				null)) {
			seen.add(next.node().id());
			if (next.attachedWorkers() > called.attachedWorkers()) {
				found = true;
			}
			else {
				lacking.add(next.node().id());
			}
		}
		if (found) {
			synchronized (this) {
				this.rejecting.addAll(lacking);
			}
		}
		return found;
	}

	private static boolean isFull(RemoteFailure failure) {
		return failure.hasStatus(RpcStatus.RESOURCE_EXHAUSTED) || failure.isWithoutMemory();
	}

	private void avoid(Attempt failed, RetryReason reason, RemoteFailure failure) {
		NodeConnection chosen = failed.chosen();
		if (chosen == null || failure.kind() == RemoteFailure.Kind.UNSENT) {
			return;
		}
		if (reason == RetryReason.UNEXECUTED && !isFull(failure)) {
			this.rejecting.add(rejecting(chosen, failure));
		}
		else {
			this.failing.add(chosen.node().id());
		}
	}

	/** Return the id of a node that has rejected the call, or the name of its region. */
	private static String rejecting(NodeConnection chosen, RemoteFailure failure) {
		String region = chosen.region();
		boolean all = failure.isWithoutWorker() || failure.hasStatus(RpcStatus.UNIMPLEMENTED);
		return (region != null && all) ? region : chosen.node().id();
	}

	private AttemptSender open(AttemptSender before) {
		AttemptSender next = before.another();
		this.sent++;
		this.open.add(next);
		this.last = next.attempt();
		return next;
	}

	/**
	 * Also send the call to another node, because the node of an attempt is unresponsive.
	 * If there is no other node, or the retry budget is spent, the attempt continues to
	 * wait.
	 */
	void sendToAnotherNode(AttemptSender unresponsive) {
		// A caller's stream has one receiver at a time
		boolean alone = this.call.isChannel();
		AttemptSender next;
		NodeConnection other;
		synchronized (this) {
			NodeConnection chosen = unresponsive.attempt().chosen();
			if (this.over || chosen == null || this.sent >= this.policy.maxAttempts()
					|| !this.open.contains(unresponsive) || !this.failing.add(chosen.node().id())) {
				return;
			}
			other = selector().pickResponsive(this.call.tags(), avoided());
			if (other == null || !this.budget.tryTake(this.policy.budgetPercent(), System.nanoTime())) {
				this.failing.remove(chosen.node().id());
				return;
			}
			next = open(unresponsive);
			if (alone) {
				this.open.remove(unresponsive);
			}
		}
		if (alone) {
			unresponsive.abandon();
			unresponsive.attempt().responded(latency(), RpcStatus.CANCELLED, System.nanoTime());
		}
		this.call.recordRetry(RetryReason.SILENT);
		send(next, other);
	}

	/** End an attempt that has reached the attempt timeout, and retry the call. */
	void expire(AttemptSender late) {
		synchronized (this) {
			if (this.over || !this.open.contains(late)) {
				return;
			}
		}
		RpcException failure = ClientFailures.attemptTimedOut(this.call);
		late.abandon();
		if (!recover(late, RetryReason.TIMEOUT, RemoteFailure.of(failure))) {
			late.fail(failure);
		}
	}

	private void send(AttemptSender next, @Nullable NodeConnection chosen) {
		synchronized (this) {
			if (this.over) {
				return;
			}
		}
		try {
			next.send(chosen, System.nanoTime());
			next.watch();
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> notSent(next, ex));
		}
	}

	private void notSent(AttemptSender next, Throwable thrown) {
		if (thrown instanceof NotExecutedException) {
			if (!recover(next, RetryReason.UNEXECUTED, RemoteFailure.of(thrown))) {
				next.fail(thrown);
			}
			return;
		}
		// The arguments may have been released by now: the caller gets the first failure
		Throwable first;
		synchronized (this) {
			this.open.remove(next);
			first = (this.failure != null) ? this.failure : thrown;
			if (!this.open.isEmpty()) {
				return;
			}
		}
		next.fail(first);
	}

	/** Record that an attempt has received the response. Call before the call ends. */
	synchronized void respondedBy(AttemptSender sender) {
		if (!this.decided) {
			this.decided = true;
			this.last = sender.attempt();
			this.open.remove(sender);
		}
	}

	/** Send nothing more, and cancel all attempts that are still in flight. */
	void close() {
		List<AttemptSender> left;
		Attempt decisive;
		synchronized (this) {
			this.over = true;
			decisive = this.last;
			left = List.copyOf(this.open);
			this.open.clear();
		}
		long now = System.nanoTime();
		for (AttemptSender sender : left) {
			sender.abandon();
			if (sender.attempt() != decisive) {
				sender.attempt().responded(latency(), RpcStatus.CANCELLED, now);
			}
		}
	}

	private NodeSelector selector() {
		return this.call.clientMethod().selector();
	}

	private MethodLatency latency() {
		return this.call.clientMethod().latency();
	}

}
