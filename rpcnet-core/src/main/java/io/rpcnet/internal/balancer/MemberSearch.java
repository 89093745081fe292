package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Decides when an application that has left its cluster looks up the members, of which
 * gossip no longer notifies it: when a called node drains or is lost, and for as long as
 * one is unresponsive or calls wait for a node. While the application is a member, a
 * lookup does nothing. Thread-safe.
 */
final class MemberSearch {

	private static final Duration PAUSE = Duration.ofMillis(250);

	private final Supplier<Mono<Void>> lookup;

	private final BooleanSupplier needed;

	/** The requests that no lookup has covered. */
	private final AtomicInteger requests = new AtomicInteger();

	MemberSearch(Supplier<Mono<Void>> lookup, BooleanSupplier needed) {
		this.lookup = lookup;
		this.needed = needed;
	}

	/** Start a lookup, at once or after the pause that follows the last one. */
	void request() {
		if (this.requests.getAndIncrement() == 0) {
			lookUp();
		}
	}

	private void lookUp() {
		int covered = this.requests.get();
		// A call that finds no node reports that itself
		Mono.defer(this.lookup).onErrorComplete().subscribe();
		// Lookups may overlap, so that one unresponsive member delays no call
		Mono.delay(PAUSE, RpcScheduler.TIMERS.get()).subscribe((paused) -> {
			if (this.needed.getAsBoolean() || this.requests.addAndGet(-covered) > 0) {
				lookUp();
			}
		});
	}

}
