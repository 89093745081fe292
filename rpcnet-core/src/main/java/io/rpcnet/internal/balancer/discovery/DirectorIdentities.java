package io.rpcnet.internal.balancer.discovery;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.rsocket.RSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.NoticeReader;
import io.rpcnet.internal.connection.control.Attachment.Confirmation;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.InternalRequest;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * Finds out which director a connection has reached. Directors announce their id. Those
 * of earlier versions do not, and are told apart by their uptime, unless they have
 * started within about a second of each other. Thread-safe.
 */
public final class DirectorIdentities {

	// Logging configurations refer to this name
	private static final Logger logger = LoggerFactory.getLogger("io.rpcnet.internal.balancer.DirectorIdentities");

	/** How long to wait for an announcement, which a director sends in reply to SETUP. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	private static final Duration TIME = Duration.ofSeconds(5);

	private static final int MAX_RETRIES = 10;

	private static final int MAX_STARTS = 32;

	private static final RouteMetadata HEALTH = new RouteMetadata("rpcnet.Health.health", 0, PayloadCodecs.JSON);

	// Loading Jackson for one number would stall the event loop
	private static final Pattern UPTIME = Pattern.compile("\"uptimeSeconds\"\\s*:\\s*(\\d{1,9})");

	/** The start times of directors without announcements, oldest first. */
	private final Deque<Start> starts = new ArrayDeque<>();

	/**
	 * Identify the director of a connection.
	 * @return its announcements until the connection closes; one without the ids of other
	 * directors for an earlier version
	 */
	public Flux<Confirmation> of(RSocket connection) {
		Flux<Confirmation> announced = NoticeReader.of(connection).directors();
		// A director that has just started may be too slow for the first request
		Mono<Confirmation> estimated = Mono.delay(MAX_WAIT, RpcScheduler.TIMERS.get())
			.flatMap((waited) -> ask(connection))
			.repeatWhenEmpty((failures) -> failures.take(MAX_RETRIES));
		return announced.mergeWith(estimated.takeUntilOther(announced))
			.takeUntilOther(connection.onClose().onErrorComplete());
	}

	private Mono<Confirmation> ask(RSocket connection) {
		long sent = System.nanoTime();
		return InternalRequest.of(HEALTH, TIME)
			.send(connection)
			.timeout(TIME, RpcScheduler.TIMERS.get())
			.map((health) -> Start.of(sent, System.nanoTime(), uptimeSeconds(health)))
			.map((start) -> new Confirmation(idOf(start), 1, Set.of()))
			.doOnError((ex) -> logger.debug("Cannot identify a director: {}", Printable.text(ex)))
			.onErrorComplete();
	}

	private static long uptimeSeconds(byte[] health) {
		Matcher uptime = UPTIME.matcher(new String(health, StandardCharsets.UTF_8));
		Assert.state(uptime.find(), "The response has no uptime");
		return Long.parseLong(uptime.group(1));
	}

	private synchronized String idOf(Start start) {
		for (Start known : this.starts) {
			if (known.overlaps(start)) {
				return known.toString();
			}
		}
		if (this.starts.size() == MAX_STARTS) {
			this.starts.remove();
		}
		this.starts.add(start);
		return start.toString();
	}

	/**
	 * The interval in which a director has started, in terms of
	 * {@code System.nanoTime()}.
	 */
	private record Start(long earliest, long latest) {

		// The uptime is rounded down
		static Start of(long sent, long received, long uptimeSeconds) {
			return new Start(sent - TimeUnit.SECONDS.toNanos(uptimeSeconds + 1),
					received - TimeUnit.SECONDS.toNanos(uptimeSeconds));
		}

		boolean overlaps(Start other) {
			return other.latest - this.earliest >= 0 && this.latest - other.earliest >= 0;
		}

	}

}
