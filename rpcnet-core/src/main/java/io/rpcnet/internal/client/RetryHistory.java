package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * What the attempts of one call have met so far, and the rules that decide from it
 * whether and when another attempt follows. Created when an attempt fails or its node is
 * unresponsive. {@link CallAttempts} decides under its lock.
 */
final class RetryHistory {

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

	/**
	 * The ids of nodes that rejected the call without executing it, and the names of
	 * regions that have no worker for it.
	 */
	private volatile Set<String> rejecting = Set.of();

	/** The ids of nodes that failed the call, which get it again only if no other can. */
	private volatile Set<String> failing = Set.of();

	private int sent = 1;

	private int lost;

	private int memoryWaits;

	private int lastResorts;

	/** How often the attempts of a one-way call have started anew. */
	private int rounds;

	/** The failure that has caused the last retry. */
	private @Nullable Throwable retried;

	RetryHistory(ClientCall call) {
		this.call = call;
		this.policy = call.retryPolicy();
	}

	Set<String> rejecting() {
		return this.rejecting;
	}

	Set<String> failing() {
		return this.failing;
	}

	@Nullable Throwable retried() {
		return this.retried;
	}

	/** Decide what follows the failure of an attempt. */
	Decision afterFailure(Attempt failed, RemoteFailure failure) {
		return decide(failed, classify(failed, failure), failure);
	}

	/** Decide what follows an attempt that has reached the attempt timeout. */
	Decision afterTimeout(Attempt late, RemoteFailure failure) {
		return decide(late, RetryReason.TIMEOUT, failure);
	}

	/**
	 * Decide whether the call also goes to another node, because that of an attempt is
	 * unresponsive. It does not if there is no other node, or the retry budget is spent.
	 */
	Decision besideUnresponsive(Attempt waiting) {
		NodeConnection chosen = waiting.chosen();
		if (chosen == null || this.sent >= this.policy.maxAttempts() || this.failing.contains(chosen.node().id())) {
			return Decision.GIVE_UP;
		}
		NodeConnection other = selector().pickResponsive(this.call.tags(), avoided(chosen.node().id()));
		if (other == null || !takeBudget()) {
			return Decision.GIVE_UP;
		}
		this.failing = with(this.failing, chosen.node().id());
		this.sent++;
		return new Decision.Retry(RetryReason.SILENT, 0, other);
	}

	/** Return the kind of failure if it allows a retry, or else null. */
	private @Nullable RetryReason classify(Attempt failed, RemoteFailure failure) {
		if (this.call.isBroadcast()) {
			return null;
		}
		if (failure.kind() == RemoteFailure.Kind.UNSENT) {
			return failure.isWithoutWorker() ? null : RetryReason.UNEXECUTED;
		}
		if (this.call.isSettled()) {
			return null;
		}
		if ((failure.isRejected() || failure.isNotForwarded())
				&& (failure.isWithoutMemory() || canGoElsewhere(failed, failure))) {
			return RetryReason.UNEXECUTED;
		}
		if (!this.policy.allowsRetries()) {
			return null;
		}
		if (failure.isInterrupted()) {
			return RetryReason.LOST;
		}
		// Only a node's response counts: a call that found no node, here or on a
		// director, has already waited for one
		boolean responded = failure.kind() == RemoteFailure.Kind.RESPONSE && !failure.isNotForwarded();
		return (responded && ClientFailures.decode(this.call, failure.cause()).isRetryable()) ? RetryReason.REFUSED
				: null;
	}

	private Decision decide(Attempt failed, @Nullable RetryReason reason, RemoteFailure failure) {
		boolean unexecuted = reason == RetryReason.UNEXECUTED || this.call.mayMove(failure);
		long delay = (reason == null || (unexecuted && this.lastResorts > 0)) ? -1 : delay(failed, reason, failure);
		if (reason != null && delay >= 0) {
			return retry(failed, failure, new Decision.Retry(reason, delay, null));
		}
		NodeConnection starting = unexecuted ? takeLastResort(failed) : null;
		if (starting != null) {
			return retry(failed, failure, new Decision.Retry(RetryReason.UNEXECUTED, 0, starting));
		}
		OneWayCall returned = this.call.returned();
		if (returned != null && mayPass(failed, failure)) {
			return beginAgain(returned, failure);
		}
		return (reason == null || reason == RetryReason.REFUSED) ? Decision.FAIL : Decision.GIVE_UP;
	}

	/** Return whether a call was not executed, for a reason that passes with time. */
	private boolean mayPass(Attempt failed, RemoteFailure failure) {
		if (failure.isAtCapacity()) {
			return true;
		}
		boolean unsent = failure.kind() == RemoteFailure.Kind.UNSENT || failed.chosen() == null;
		return failure.status() == RpcStatus.UNAVAILABLE && (unsent || failure.isRejected() || failure.isNotForwarded())
				&& !this.call.isBroadcast() && !selector().workers().isClosed();
	}

	/**
	 * Start the attempts of a one-way call anew, after a delay. No caller is left to do
	 * that, so only a deadline of the call or its method ends it.
	 */
	private Decision beginAgain(OneWayCall returned, RemoteFailure failure) {
		long backoff = RetryPolicy.DEFAULT.delay(++this.rounds, failure.retryAfter());
		long delay = this.call.deadline().onlyToStart() ? backoff : inTime(backoff);
		boolean withoutNode = failure.kind() == RemoteFailure.Kind.LOCAL || failure.isNotForwarded();
		if (delay < 0 || (withoutNode && !returned.mayAwaitNode(ClientFailures.decode(this.call, failure.cause())))) {
			return Decision.FAIL;
		}
		this.rejecting = Set.of();
		this.failing = Set.of();
		this.sent = 1;
		this.lastResorts = 0;
		this.retried = failure.cause();
		return new Decision.Retry(RetryReason.UNEXECUTED, delay, null);
	}

	private Decision retry(Attempt failed, RemoteFailure failure, Decision.Retry retry) {
		NodeConnection chosen = failed.chosen();
		if (chosen != null && failure.kind() != RemoteFailure.Kind.UNSENT) {
			if (retry.reason() == RetryReason.UNEXECUTED && !isFull(failure)) {
				this.rejecting = with(this.rejecting, rejecting(chosen, failure));
			}
			else {
				this.failing = with(this.failing, chosen.node().id());
			}
		}
		this.retried = failure.cause();
		this.sent++;
		return retry;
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
		NodeConnection starting = selector().pickStarting(this.call.tags(), avoided(called.node().id()),
				this.call.affinity());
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
		return (delay >= 0 && takeBudget()) ? delay : -1;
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
	private boolean canGoElsewhere(Attempt rejected, RemoteFailure failure) {
		NodeConnection called = rejected.chosen();
		if (failure.isNotForwarded()) {
			return called != null && findDirectorWithMoreWorkers(called);
		}
		boolean lacking = failure.hasStatus(RpcStatus.UNIMPLEMENTED);
		if (called == null || !(lacking || isFull(failure))) {
			return true;
		}
		NodeConnection other = selector().pick(this.call.tags(), avoided(rejecting(called, failure)), Set.of(),
				this.call.affinity());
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
		Set<String> seen = new HashSet<>(this.rejecting);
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
			this.rejecting = LoadBalancingSelector.union(this.rejecting, lacking);
		}
		return found;
	}

	private static boolean isFull(RemoteFailure failure) {
		return failure.hasStatus(RpcStatus.RESOURCE_EXHAUSTED) || failure.isWithoutMemory();
	}

	/** Return the id of a node that has rejected the call, or the name of its region. */
	private static String rejecting(NodeConnection chosen, RemoteFailure failure) {
		String region = chosen.region();
		boolean all = failure.isWithoutWorker() || failure.hasStatus(RpcStatus.UNIMPLEMENTED);
		return (region != null && all) ? region : chosen.node().id();
	}

	private Set<String> avoided(String other) {
		return with(LoadBalancingSelector.union(this.rejecting, this.failing), other);
	}

	private static Set<String> with(Set<String> nodes, String other) {
		return LoadBalancingSelector.union(nodes, Set.of(other));
	}

	private boolean takeBudget() {
		return this.call.clientMethod().budget().tryTake(this.policy.budgetPercent(), System.nanoTime());
	}

	private NodeSelector selector() {
		return this.call.clientMethod().selector();
	}

	/**
	 * What follows an attempt.
	 */
	sealed interface Decision {

		/** The call fails, even if another attempt is in flight. */
		Decision FAIL = new Stop(true);

		/** No attempt is added, but one that is in flight may still succeed. */
		Decision GIVE_UP = new Stop(false);

		default boolean endsCall() {
			return false;
		}

		record Stop(boolean endsCall) implements Decision {
		}

		/**
		 * Another attempt follows.
		 *
		 * @param reason why, for metrics and traces
		 * @param delay the time until then in nanoseconds
		 * @param node the node to call, or null to select one
		 */
		record Retry(RetryReason reason, long delay, @Nullable NodeConnection node) implements Decision {
		}

	}

}
