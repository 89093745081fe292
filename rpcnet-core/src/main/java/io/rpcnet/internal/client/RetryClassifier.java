package io.rpcnet.internal.client;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.NodeConnection;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Finds out whether what happened to an attempt allows another one. Most calls need no
 * record of their {@link RetryCoordinator}, which is created here.
 */
final class RetryClassifier {

	private RetryClassifier() {
	}

	/**
	 * Send a call again after an attempt has failed, if that is allowed.
	 * @return false if the call has failed
	 */
	static boolean recover(ClientCall call, AttemptSender failed, Throwable failure) {
		failed.attempt().release();
		boolean unexecuted = WireErrors.isRefusedUnexecuted(failure);
		NodeConnection called = failed.attempt().chosen();
		if (called == null || !WireErrors.hasStatus(failure, RpcStatus.UNIMPLEMENTED) || call.isBroadcast()
				|| call.isSettled()) {
			return recover(call, failed, failure, unexecuted);
		}
		call.checkUnexecuted(called, unexecuted).subscribe((certain) -> {
			if (failed.isOver() || !recover(call, failed, failure, certain)) {
				failed.fail(failure);
			}
		}, (ex) -> failed.fail(failure));
		return true;
	}

	private static boolean recover(ClientCall call, AttemptSender failed, Throwable failure, boolean unexecuted) {
		RetryReason reason = call.isBroadcast() ? null : reason(call, failed, failure, unexecuted);
		return (reason != null || call.attempts() != null) && call.attempts(failed).recover(failed, reason, failure);
	}

	private static @Nullable RetryReason reason(ClientCall call, AttemptSender failed, Throwable failure,
			boolean unexecuted) {
		if (failure instanceof NotExecutedException) {
			return WireErrors.isWithoutWorker(failure) ? null : RetryReason.UNEXECUTED;
		}
		if (call.isSettled()) {
			return null;
		}
		if (unexecuted && (WireErrors.isWithoutMemory(failure)
				|| call.attempts(failed).canGoElsewhere(failed.attempt(), failure))) {
			return RetryReason.UNEXECUTED;
		}
		if (!call.retry().allowsRetries()) {
			return null;
		}
		if (WireErrors.isInterrupted(failure)) {
			return RetryReason.LOST;
		}
		// Only an answer counts: when this side finds no node, it has waited for one
		boolean answered = failure instanceof RSocketErrorException;
		return (answered && call.decode(failure).isRetryable()) ? RetryReason.REFUSED : null;
	}

	/** Send a call also to another node, if that of an attempt has fallen silent. */
	static void leave(ClientCall call, AttemptSender silent) {
		if (call.retry().allowsRetries() && !call.isBroadcast() && !call.isSettled()) {
			call.attempts(silent).leave(silent);
		}
	}

	/**
	 * Limit the time of an attempt that is being sent, if there is an attempt timeout.
	 */
	static void limit(ClientCall call, AttemptSender sending) {
		Duration timeout = call.retry().attemptTimeout();
		if (timeout != null && call.retry().allowsRetries() && !call.isBroadcast()) {
			// Most calls end long before, and must not be kept in memory until then
			WeakReference<AttemptSender> sent = new WeakReference<>(sending);
			Schedulers.parallel().schedule(() -> expire(call, sent), timeout.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	private static void expire(ClientCall call, WeakReference<AttemptSender> sent) {
		AttemptSender late = sent.get();
		if (late != null && late.isWaiting()) {
			call.attempts(late).expire(late);
		}
	}

}
