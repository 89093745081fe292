package io.rpcnet.internal.server.limit;

import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.server.limit.HiddenQueue.Outcome;
import io.rpcnet.internal.server.limit.RequestLimits.Slots;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * All that one call has taken from the limits of its node. Thread-safe.
 * <p>
 * A call has {@linkplain #responded() responded} just before its response is written, so
 * that its caller can call again, or when it is cancelled. The handler of a cancelled
 * call keeps the permits until it has {@linkplain #handlerReturned() returned}. A future
 * may never complete, so it keeps only those of limits that the application has set.
 * <table>
 * <caption>When each permit is taken, and what it waits for beside the response</caption>
 * <tr>
 * <th>Permit</th>
 * <th>Taken</th>
 * <th>Returned</th>
 * </tr>
 * <tr>
 * <td>the connection's slot</td>
 * <td>on arrival</td>
 * <td>after the handler</td>
 * </tr>
 * <tr>
 * <td>the node's slot</td>
 * <td>on arrival</td>
 * <td>after the handler and its future</td>
 * </tr>
 * <tr>
 * <td>memory for the bytes</td>
 * <td>on arrival</td>
 * <td>after the handler. For a large payload of a stream, with the first response or the
 * next request</td>
 * </tr>
 * <tr>
 * <td>a {@link HandlerLimit}</td>
 * <td>before the handler</td>
 * <td>after the handler and its future</td>
 * </tr>
 * <tr>
 * <td>a place in a {@link HiddenQueue} or a {@link OneWayBacklog}</td>
 * <td>before the handler</td>
 * <td>just before the response, with the outcome of the call</td>
 * </tr>
 * <tr>
 * <td>memory for the values</td>
 * <td>before decoding</td>
 * <td>after the handler. For an item, when the next is requested</td>
 * </tr>
 * <tr>
 * <td>room for a large response</td>
 * <td>before decoding</td>
 * <td>after the handler, with the first item, or after a second</td>
 * </tr>
 * </table>
 * A permit that is taken after that is returned at once.
 */
public final class Permits {

	/** A stream may have no items for hours, and its request was read long before. */
	private static final long LONGEST_STREAM_REQUEST_SECONDS = 10;

	private static final long LONGEST_EXPECTATION_SECONDS = 1;

	private final RequestLimits.Connection limits;

	private @Nullable HandlerLimit ofMethod;

	/** The {@link HiddenQueue}, or the turn in a {@link OneWayBacklog}. */
	private @Nullable Object place;

	private @Nullable Reservation largeRequest;

	/** The bytes of a small request, and then the values of any request. */
	private @Nullable Reservation arguments;

	private volatile @Nullable Reservation item;

	private @Nullable Reservation response;

	private boolean ofConnection;

	private boolean oneWay;

	private boolean ofNode;

	private boolean ended;

	private boolean responded;

	private short threads;

	private short futures;

	public Permits(RequestLimits.Connection limits) {
		this.limits = limits;
	}

	public RequestLimits.Connection limits() {
		return this.limits;
	}

	/**
	 * Take the slots of a call that has just arrived, and is known to no other thread.
	 * @param counts whether it counts for the limit of the node
	 * @throws RpcException if a limit is reached
	 */
	public void takeSlots(boolean oneWay, boolean counts) {
		this.oneWay = oneWay;
		Slots own = connectionSlots();
		if (!own.take()) {
			throw NotExecutedException.atCapacity("The connection has %d in-flight requests".formatted(own.size()),
					"rpcnet.server.max-requests-per-connection");
		}
		Slots shared = this.limits.shared();
		if (counts && shared.isLimited()) {
			if (!shared.take()) {
				own.giveBack();
				throw NotExecutedException.atCapacity("The server is handling %d requests".formatted(shared.size()),
						"rpcnet.server.max-concurrent-requests");
			}
			this.ofNode = true;
		}
		this.ofConnection = true;
	}

	private Slots connectionSlots() {
		return this.oneWay ? this.limits.oneWay() : this.limits.own();
	}

	/** Count a request that has arrived in fragments, and so has passed its limit. */
	public synchronized void takeLargeRequest(int bytes, boolean stream) {
		Reservation memory = MemoryBudget.OF_PROCESS.reserve(Account.LARGE_REQUESTS, bytes);
		release(this.largeRequest);
		this.largeRequest = memory;
		if (stream) {
			RpcScheduler.TIMERS.get().schedule(memory::release, LONGEST_STREAM_REQUEST_SECONDS, TimeUnit.SECONDS);
		}
		releaseIfDone();
	}

	public synchronized void releaseLargeRequest() {
		release(this.largeRequest);
	}

	/**
	 * Reserve room for a large response, so that no more handlers start than can respond.
	 * Slow handlers keep it only briefly, because their responses then come as far apart
	 * as they have started.
	 * @param backlog the unsent bytes of the connection
	 * @return false if there is none
	 */
	public synchronized boolean takeResponse(int bytes, long backlog) {
		release(this.response);
		Reservation memory = MemoryBudget.OF_PROCESS.tryReserveResponse(bytes, backlog);
		if (memory != null) {
			this.response = memory;
			RpcScheduler.TIMERS.get().schedule(memory::release, LONGEST_EXPECTATION_SECONDS, TimeUnit.SECONDS);
			releaseIfDone();
		}
		return memory != null;
	}

	/** Count a request in one frame. Return false if there is no memory for it. */
	public boolean takeSmallRequest(int bytes) {
		return keepArguments(MemoryBudget.OF_PROCESS.tryReserveSmallRequest(bytes)) != null;
	}

	/**
	 * Take the memory to decode the arguments, instead of that for their bytes.
	 * @return null if there is none
	 */
	public @Nullable Reservation takeArguments(ValueCodec codec, ByteBuf data) {
		return keepArguments(MemoryBudget.OF_PROCESS.tryReserveValues(codec, data));
	}

	private synchronized @Nullable Reservation keepArguments(@Nullable Reservation memory) {
		if (memory != null) {
			release(this.arguments);
			this.arguments = memory;
			releaseIfDone();
		}
		return memory;
	}

	/** Keep the memory of a decoded item until {@link #releaseItem()}, at most. */
	public synchronized void keepItem(Reservation memory) {
		this.item = memory;
		releaseIfDone();
	}

	public void releaseItem() {
		release(this.item);
	}

	/**
	 * Take a slot of a method and its contract. An interceptor may invoke the handler
	 * more than once, but takes only one.
	 * @return the limit that is reached, or null
	 */
	public synchronized @Nullable HandlerLimit take(HandlerLimit limit) {
		HandlerLimit reached = (this.ofMethod == null) ? limit.tryTake() : null;
		if (reached == null && this.ofMethod == null) {
			this.ofMethod = limit;
			releaseIfDone();
		}
		return reached;
	}

	/** Enter a queue once. Return false if its adaptive limit rejects the call. */
	public synchronized boolean enter(HiddenQueue queue, long started, long timeout) {
		if (this.place != null || this.ended) {
			return true;
		}
		boolean entered = queue.tryEnter(started, timeout);
		this.place = entered ? queue : null;
		return entered;
	}

	/** Enter a backlog once. Return the turn, or null if the call has had one. */
	public synchronized OneWayBacklog.@Nullable Turn enter(OneWayBacklog backlog) {
		if (this.place != null || this.ended) {
			return null;
		}
		OneWayBacklog.Turn turn = backlog.enter(this.limits.open());
		this.place = turn;
		return turn;
	}

	/** Return whether the call has got its turn in a backlog too late for a drain. */
	public synchronized boolean isTooLate() {
		return this.place instanceof OneWayBacklog.Turn turn && turn.isTooLate();
	}

	/**
	 * Leave the queue or the backlog, because the call has ended.
	 * @param handled whether the handler has run
	 * @param nanos the duration of the call
	 */
	public synchronized void leave(Outcome outcome, boolean handled, long nanos, long timeout) {
		this.ended = true;
		if (this.place instanceof HiddenQueue queue) {
			queue.leave(outcome, nanos, timeout);
		}
		else if (this.place instanceof OneWayBacklog.Turn turn) {
			turn.end(handled);
		}
		this.place = null;
	}

	/**
	 * Leave the place in the queue to the handler of a cancelled call, if there is one.
	 */
	public synchronized HiddenQueue.@Nullable AbandonedHandler abandonPlace(long timeout) {
		if (this.place instanceof HiddenQueue queue) {
			this.place = null;
			return queue.abandon(timeout);
		}
		return null;
	}

	/** Record that a thread runs the handler, until {@link #handlerReturned()}. */
	public synchronized void handlerStarted() {
		this.threads++;
	}

	public synchronized void handlerReturned() {
		this.threads--;
		releaseIfDone();
	}

	/** Record that a future outlives its call, until {@link #futureCompleted()}. */
	public synchronized void futureAbandoned() {
		this.futures++;
	}

	public synchronized void futureCompleted() {
		this.futures--;
		releaseIfDone();
	}

	/** Record that a stream has sent its first item. */
	synchronized void streamBegun() {
		release(this.largeRequest);
		release(this.response);
	}

	synchronized void responded() {
		this.responded = true;
		releaseIfDone();
	}

	private void releaseIfDone() {
		if (!this.responded || this.threads > 0) {
			return;
		}
		if (this.ofConnection) {
			connectionSlots().giveBack();
			this.ofConnection = false;
		}
		release(this.largeRequest);
		release(this.arguments);
		release(this.item);
		release(this.response);
		if (this.futures == 0 && this.ofNode) {
			this.limits.shared().giveBack();
			this.ofNode = false;
		}
		if (this.futures == 0 && this.ofMethod != null) {
			this.ofMethod.giveBack();
			this.ofMethod = null;
		}
	}

	private static void release(@Nullable Reservation memory) {
		if (memory != null) {
			memory.release();
		}
	}

}
