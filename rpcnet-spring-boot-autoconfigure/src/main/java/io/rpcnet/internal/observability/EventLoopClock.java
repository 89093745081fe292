package io.rpcnet.internal.observability;

import io.micrometer.core.instrument.Clock;

import io.rpcnet.internal.net.EventLoops;

/**
 * Clock for meters that avoids a system call on event loops. Timers and summaries ask for
 * the time with each record, only to decide when their maximum expires: the time at which
 * the event loop began to handle its current input is exact enough. Micrometer has one
 * clock for each registry, so this one cannot be limited to the meters of calls.
 */
public final class EventLoopClock implements Clock {

	@Override
	public long wallTime() {
		return EventLoops.wallTime();
	}

	@Override
	public long monotonicTime() {
		return System.nanoTime();
	}

}
