package io.rpcnet.behaviour;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The calls of a test: a steady flow of new calls, and calls that are held in flight.
 */
public final class Traffic implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofMillis(25);

	private static final int MAX_IN_FLIGHT = 256;

	private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

	private final List<Call> held = new ArrayList<>();

	private final Sinks.Empty<Void> release = Sinks.empty();

	private final Sinks.Empty<Void> stop = Sinks.empty();

	private final Jobs jobs;

	private final Ledger ledger;

	private final List<Model> models;

	private final CompletableFuture<Void> flow;

	/**
	 * Start the flow.
	 * @param tags the tags that select the workers; empty for all workers
	 */
	public Traffic(Jobs jobs, Ledger ledger, List<Model> models, Map<String, String> tags) {
		this.jobs = jobs;
		this.ledger = ledger;
		this.models = models;
		this.flow = Flux.interval(INTERVAL)
			.onBackpressureDrop()
			.takeUntilOther(this.stop.asMono())
			.concatMapIterable((tick) -> models, 1)
			.flatMap((model) -> Mono.fromFuture(send(model, ledger.newId(model), tags).result()).onErrorComplete(),
					MAX_IN_FLIGHT)
			.then()
			.toFuture();
	}

	private Call send(Model model, String id, Map<String, String> tags) {
		Mono<Void> result = model.call(this.jobs, id, this.ledger.whenReleased(id))
			.contextWrite(RpcContext.ofTags(tags)::putInto);
		Call call = new Call(id, model, result.toFuture());
		this.calls.add(call);
		return call;
	}

	/** Start one call of each model on a worker, and hold it until {@link #release()}. */
	void holdCallsOn(Worker worker) {
		holdCallsOn(worker.name(), worker.tags());
	}

	public void holdCallsOn(String worker, Map<String, String> tags) {
		Set<Model> missing = EnumSet.copyOf(this.models);
		// Without tags, it takes several calls to reach the worker
		Awaitility.await("held calls on " + worker).atMost(SOON).pollInterval(INTERVAL).until(() -> {
			for (Call call : missing.stream().map((model) -> startHeldCall(model, worker, tags)).toList()) {
				this.ledger.awaitStart(call.id());
				if (wasExecutedBy(worker, call)) {
					this.held.add(call);
					missing.remove(call.model());
				}
			}
			return missing.isEmpty();
		});
	}

	private Call startHeldCall(Model model, String worker, Map<String, String> tags) {
		String id = this.ledger.newId(model);
		this.ledger.holdUntil(id,
				Mono.defer(() -> this.ledger.executions(id).contains(worker) ? this.release.asMono() : Mono.empty()));
		return send(model, id, tags);
	}

	/** Start no more calls, and wait until only the held calls are in flight. */
	public void stop() {
		this.stop.tryEmitEmpty();
		assertThat(this.flow).succeedsWithin(SOON);
	}

	public void release() {
		this.release.tryEmitEmpty();
	}

	/** Wait until a worker has executed a new call of each model. */
	void awaitNewCallsOn(Worker worker) {
		int earlier = this.calls.size();
		Awaitility.await("new calls on " + worker.name())
			.atMost(SOON)
			.untilAsserted(() -> assertThat(this.calls.stream()
				.skip(earlier)
				.filter((call) -> wasExecutedBy(worker.name(), call))
				.map(Call::model)
				.distinct()).containsAll(this.models));
	}

	private boolean wasExecutedBy(String worker, Call call) {
		return this.ledger.executions(call.id()).contains(worker);
	}

	/** Wait until the held calls have failed, except for the one-way call. */
	void awaitFailureOfHeldCalls() {
		Awaitility.await("held calls to fail")
			.atMost(SOON)
			.until(() -> this.held.stream().allMatch((call) -> call.model() == Model.ONE_WAY || call.hasFailed()));
	}

	/** Stop, and assert that no call failed and that each was executed exactly once. */
	void assertExecutedExactlyOnce() {
		finish();
		assertThat(failures()).as("failed calls").isEmpty();
		// A one-way call may still be in transit
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(ids().filter((id) -> !this.ledger.isFinished(id)))
				.as("calls that no worker finished")
				.isEmpty());
		assertNoDuplicates();
	}

	/** Stop, and assert that calls failed only as aborted and none was executed twice. */
	void assertExecutedAtMostOnce() {
		finish();
		assertThat(failures().values())
			.allSatisfy((failure) -> assertThat(failure).isInstanceOfSatisfying(RpcException.class,
					(ex) -> assertThat(ex.status()).as(ex.getMessage()).isEqualTo(RpcStatus.ABORTED)));
		assertNoDuplicates();
	}

	/**
	 * Stop, and assert that the held calls succeeded, that each successful call was
	 * executed exactly once, and that no failed call was executed.
	 */
	public void assertExecutedOnceUnlessFailed() {
		finish();
		assertThat(this.held).as("held calls").noneMatch(Call::hasFailed);
		assertThat(failures().keySet()).as("failed calls").allMatch((id) -> this.ledger.executions(id).isEmpty());
		Awaitility.await("successful calls to finish")
			.atMost(SOON)
			.until(() -> this.calls.stream().allMatch((call) -> call.hasFailed() || this.ledger.isFinished(call.id())));
		assertNoDuplicates();
	}

	private void assertNoDuplicates() {
		assertThat(ids().filter((id) -> this.ledger.executions(id).size() > 1)).as("calls executed more than once")
			.isEmpty();
	}

	private void finish() {
		close();
		assertThat(this.flow).succeedsWithin(SOON);
		Awaitility.await("all calls to end")
			.atMost(SOON)
			.until(() -> this.calls.stream().allMatch((call) -> call.result().isDone()));
	}

	private Stream<String> ids() {
		return this.calls.stream().map(Call::id);
	}

	private Map<String, Throwable> failures() {
		return this.calls.stream()
			.filter(Call::hasFailed)
			.collect(Collectors.toMap(Call::id, (call) -> call.result().handle((nothing, ex) -> ex).join()));
	}

	@Override
	public void close() {
		this.stop.tryEmitEmpty();
		release();
	}

	private record Call(String id, Model model, CompletableFuture<Void> result) {

		boolean hasFailed() {
			return this.result.isCompletedExceptionally();
		}

	}

}
