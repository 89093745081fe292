package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.client.settings.CallSettings;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * The deadline of a call, by the monotonic clock.
 *
 * @param limited whether there is a deadline
 * @param nanos the deadline, in nanoseconds of {@code System.nanoTime()}
 * @param limit the time that the call was given, or null for any time
 * @param configured whether the settings limit the call, and not the caller
 * @param begun when the call was made, in nanoseconds of {@code System.nanoTime()}
 * @param firstItem the time limit for the first item of a stream, or null for none
 * @param onlyToStart whether it limits a one-way call only until it is sent, because no
 * timeout was set for the call or its method
 * @param progress when the caller last sent an item, if that restarts the time for the
 * first item
 * @param inherited the time that was left for the call being handled, or null if this
 * call does not inherit its deadline
 */
record CallDeadline(boolean limited, long nanos, @Nullable Duration limit, boolean configured, long begun,
		@Nullable Duration firstItem, boolean onlyToStart, @Nullable AtomicLong progress,
		@Nullable Duration inherited) {

	/** Follows the failure of an inherited deadline. */
	static final String DETACH = " For work that must finish, use RpcContext.withoutInheritedDeadline().";

	/**
	 * Return the deadline that the application has chosen, or else the configured one.
	 * That of the call being handled shortens it. A stream without a time limit inherits
	 * none, because it may outlive that call. Nor does a one-way call, for which no
	 * caller waits.
	 * @param chosen the context that the caller chose, or null
	 */
	static CallDeadline of(Interaction interaction, CallSettings settings, @Nullable RpcContext chosen,
			CallerSnapshot caller) {
		Duration explicit = (chosen != null && !InternalRpcContext.inheritsDeadline(chosen)) ? chosen.remaining()
				: null;
		boolean single = interaction == Interaction.REQUEST_RESPONSE || interaction == Interaction.FIRE_AND_FORGET;
		boolean general = explicit == null && !settings.ofMethod();
		boolean whole = single || !general;
		Duration timeout = (explicit != null) ? explicit : settings.timeout();
		Duration own = (whole && !timeout.equals(ContractMethod.NO_TIMEOUT)) ? timeout : null;
		Duration inherited = (interaction != Interaction.FIRE_AND_FORGET) ? inherited(caller, chosen) : null;
		Duration set = earlier(own, setByHandler(caller));
		Duration limit = (single || set != null) ? earlier(set, inherited) : null;
		return in(limit, explicit == null && limit == own, whole ? null : timeout,
				interaction == Interaction.FIRE_AND_FORGET && general,
				interaction == Interaction.REQUEST_CHANNEL && general, inherited);
	}

	/**
	 * Return the time left for the call that a caller handles, or null for any time.
	 * @param chosen the context that the caller chose, or null
	 */
	static @Nullable Duration inherited(CallerSnapshot caller, @Nullable RpcContext chosen) {
		RpcContext incoming = caller.incoming();
		boolean detached = InternalRpcContext.isDetached(caller.call()) || InternalRpcContext.isDetached(chosen);
		return (incoming != null && !detached) ? incoming.remaining() : null;
	}

	/**
	 * Return the time left of a deadline that a handler has set in its context, or null.
	 */
	static @Nullable Duration setByHandler(CallerSnapshot caller) {
		RpcContext call = caller.call();
		return (call != null && !InternalRpcContext.inheritsDeadline(call)) ? call.remaining() : null;
	}

	/** Return the deadline of a request that is passed on. */
	static CallDeadline of(CallMetadata received) {
		return in(received.remaining(), false, null, received.onlyToStart(), false, null);
	}

	private static CallDeadline in(@Nullable Duration limit, boolean configured, @Nullable Duration firstItem,
			boolean onlyToStart, boolean upload, @Nullable Duration inherited) {
		long now = System.nanoTime();
		return new CallDeadline(limit != null, (limit != null) ? now + limit.toNanos() : 0, limit, configured, now,
				firstItem, onlyToStart, upload ? new AtomicLong(now) : null, inherited);
	}

	static @Nullable Duration earlier(@Nullable Duration one, @Nullable Duration other) {
		if (one == null || other == null) {
			return (one != null) ? one : other;
		}
		return (one.compareTo(other) <= 0) ? one : other;
	}

	/**
	 * Return this deadline, or the one that an interceptor has chosen instead.
	 * @param context the context that the interceptor has passed on
	 */
	CallDeadline with(RpcContext context) {
		Duration remaining = context.remaining();
		if (this.limited ? InternalRpcContext.hasDeadline(context, this.nanos) : remaining == null) {
			return this;
		}
		CallDeadline chosen = in(remaining, false, this.limited ? this.firstItem : null, false, false, null);
		return new CallDeadline(chosen.limited, chosen.nanos, remaining, false, this.begun, chosen.firstItem, false,
				this.progress, this.inherited);
	}

	/** Return whether the deadline is that of the call being handled. */
	boolean isInherited() {
		return this.limited && this.limit == this.inherited;
	}

	/** Record that the caller has sent an item of its stream. */
	void recordProgress() {
		if (this.progress != null) {
			this.progress.setRelease(System.nanoTime());
		}
	}

	/** Return the later one of two deadlines. */
	CallDeadline later(CallDeadline other) {
		return (!other.limited || (this.limited && other.nanos - this.nanos >= 0)) ? other : this;
	}

	/**
	 * Describe the time limit that has passed.
	 * @param settings the settings of the called method
	 */
	String describe(CallSettings settings) {
		if (this.limit != null && (this.firstItem == null || System.nanoTime() - this.nanos >= 0)) {
			return this.configured ? "%s ('%s')".formatted(Deadlines.text(this.limit), settings.timeoutKey())
					: "%s, the deadline of the call".formatted(Deadlines.text(this.limit));
		}
		return "%s%s ('%s')".formatted(Deadlines.text(settings.timeout()),
				(this.progress != null) ? " after the last item was sent" : "", settings.timeoutKey());
	}

	/**
	 * Return the time left, as it is sent.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 * @return the time in milliseconds, never negative, or {@link RouteMetadata#ANY_TIME}
	 */
	long remainingMillis(long now) {
		return (this.limited && !this.onlyToStart) ? TimeUnit.NANOSECONDS.toMillis(Math.max(0, this.nanos - now))
				: RouteMetadata.ANY_TIME;
	}

	/**
	 * Return the time left for the next response.
	 * @param responded whether there was a response
	 * @return the time, negative if it has passed, or null for any time
	 */
	@Nullable Duration left(boolean responded) {
		long now = System.nanoTime();
		Duration whole = this.limited ? Duration.ofNanos(this.nanos - now) : null;
		Duration first = (this.firstItem != null && !responded)
				? this.firstItem.minusNanos(now - ((this.progress != null) ? this.progress.get() : this.begun)) : null;
		return earlier(whole, first);
	}

	/** Return the time left, never negative, or null when there is no deadline. */
	@Nullable Duration remaining() {
		return this.limited ? Duration.ofNanos(Math.max(0, this.nanos - System.nanoTime())) : null;
	}

}
