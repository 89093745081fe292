package io.rpcnet.internal.balancer;

import java.net.ConnectException;
import java.time.Duration;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.rsocket.RSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

import io.rpcnet.RpcException;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.net.EventLoops;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link LoadBalancingSelector}, with calls that wait for a node. */
class LoadBalancingSelectorTests {

	private static final NodeContract AWAITED = new NodeContract("test.Awaited", 1);

	private static final Duration WAIT_FOR_WORKER = Duration.ofSeconds(10);

	private static EventLoops loops;

	private final Sinks.One<RSocket> node = Sinks.one();

	private final FixedMembership membership = new FixedMembership();

	private LoadBalancingSelector picker;

	/** Of an application that sets no time to wait. */
	private LoadBalancingSelector usual;

	private LoadBalancingSelector impatient;

	@BeforeAll
	static void start() {
		loops = new EventLoops("test-client", 1);
	}

	@AfterAll
	static void stop() {
		loops.close();
	}

	@BeforeEach
	void join() {
		this.membership.join(FixedMembership.node("one", "127.0.0.1:1", Map.of(), "test.Awaited"));
		NodeConnections connections = TestConnections.toNodes(this.membership, (address) -> this.node.asMono(),
				() -> loops);
		this.picker = new LoadBalancingSelector(AWAITED, connections, WAIT_FOR_WORKER, List.of());
		connections.add(this.picker);
		this.usual = new LoadBalancingSelector(AWAITED, connections, null, List.of());
		connections.add(this.usual);
		this.impatient = new LoadBalancingSelector(AWAITED, connections, Duration.ofSeconds(1), List.of());
		connections.add(this.impatient);
	}

	@Test
	void callsThatWaitAreNotLookedAtWhenOthersComeAndGo() {
		AtomicInteger looks = new AtomicInteger();
		List<Disposable> calls = IntStream.range(0, 1000)
			.mapToObj((number) -> this.picker.pickOrWait(Map.of(), new Refusing(looks), null).subscribe())
			.toList();
		calls.forEach(Disposable::dispose);
		assertThat(looks).hasValueLessThan(10 * calls.size());
	}

	@Test
	void memberCannotClaimTheContractsThatNoNodeExports() {
		String name = LoadBalancingSelector.NO_CONTRACT;
		NodeConnections connections = TestConnections.toNodes(this.membership, (address) -> Mono.never(), () -> loops);
		LoadBalancingSelector unknown = new LoadBalancingSelector(
				new NodeContract(name, LoadBalancingSelector.ANY_VERSION), connections, null, List.of());
		assertThat(unknown.wants(FixedMembership.node("two", "127.0.0.1:2", Map.of(), name))).isFalse();
	}

	@Test
	void whenNoNodeExportsAForwardedContractThenTheMessageHasNoPlaceholder() {
		NodeConnections connections = TestConnections.toNodes(this.membership, (address) -> Mono.never(), () -> loops);
		NodeContract unknown = new NodeContract(LoadBalancingSelector.NO_CONTRACT, LoadBalancingSelector.ANY_VERSION);
		assertThat(new LoadBalancingSelector(unknown, connections, null, List.of()).missing(Map.of()))
			.isEqualTo("No member of the cluster exports the called contract.");
	}

	@Test
	void whenACallerThrowsThenOthersGetTheNodeThatTheyWaitFor() {
		this.picker.pickOrWait(Map.of(), Set.of(), null).subscribe((connection) -> {
			throw new NoClassDefFoundError("the caller's own");
		});
		CompletableFuture<NodeConnection> other = this.picker.pickOrWait(Map.of(), Set.of(), null).toFuture();
		loops.group().execute(() -> this.node.tryEmitValue(new OpenSocket()));
		assertThat(other.orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join().isUsable()).isTrue();
	}

	@Test
	void whenThisNodeHasYetToJoinThenTheWaitBeginsWhenItHas() {
		CompletableFuture<Void> decided = new CompletableFuture<>();
		Mono<NodeConnection> early = picker(new JoiningMembership(decided)).pickOrWait(Map.of(), Set.of(), null);
		CompletableFuture<NodeConnection> waiting = early.toFuture();
		StepVerifier.create(picker(new FixedMembership()).pickOrWait(Map.of(), Set.of(), null))
			.verifyError(RpcException.class);
		assertThat(waiting).isNotDone();
		decided.complete(null);
		StepVerifier.create(Mono.fromFuture(waiting)).verifyError(RpcException.class);
	}

	@Test
	void broadcastOfAFormerMemberLooksUpTheNodesOnce() {
		JoiningMembership former = new JoiningMembership(CompletableFuture.completedFuture(null));
		former.join(FixedMembership.node("one", "127.0.0.1:1", Map.of(), "test.Awaited"));
		NodeConnections connections = TestConnections.toNodes(former, (address) -> Mono.just(new OpenSocket()),
				() -> loops);
		LoadBalancingSelector selector = new LoadBalancingSelector(AWAITED, connections, SOON, List.of());
		connections.add(selector);
		selector.awaitConnection().block(SOON);
		AtomicInteger lookups = new AtomicInteger();
		former.leaveCluster(Flux.<ClusterEvent>empty().doFirst(lookups::incrementAndGet));
		BroadcastNodes broadcast = new BroadcastNodes(selector, connections);
		assertThat(broadcast.known()).isNull();
		assertThat(broadcast.search().nodes().block(SOON)).hasSize(1);
		assertThat(lookups).hasValue(1);
	}

	@Test
	void whenACallThatWaitsForJoiningIsCancelledThenOthersWaitOn() {
		CompletableFuture<Void> decided = new CompletableFuture<>();
		LoadBalancingSelector joining = picker(new JoiningMembership(decided));
		CompletableFuture<NodeConnection> other = joining.pickOrWait(Map.of(), Set.of(), null).toFuture();
		joining.pickOrWait(Map.of(), Set.of(), null).subscribe().dispose();
		assertThat(decided).isNotDone();
		assertThat(other).isNotDone();
	}

	@Test
	void whenAMemberIsConnectedToForTheFirstTimeThenACallWaitsForIt() {
		StepVerifier.withVirtualTime(this::pickOrWaitAsUsual)
			.expectSubscription()
			.expectNoEvent(Duration.ofSeconds(9))
			.then(() -> this.node.tryEmitValue(new OpenSocket()))
			.expectNextMatches(NodeConnection::isUsable)
			.expectComplete()
			.verify(SOON);
	}

	@Test
	void whenTheMemberRejectsThenTheCallThatWaitsForItFails() {
		StepVerifier.withVirtualTime(this::pickOrWaitAsUsual)
			.expectSubscription()
			.expectNoEvent(Duration.ofSeconds(9))
			.then(() -> this.node.tryEmitError(new ConnectException("Connection refused")))
			.expectErrorSatisfies((ex) -> assertThat(ex).hasMessageContaining("connection refused"))
			.verify(SOON);
	}

	@Test
	void whenTheMemberGoesThenTheCallThatWaitsForItFails() {
		StepVerifier.withVirtualTime(this::pickOrWaitAsUsual)
			.expectSubscription()
			.expectNoEvent(Duration.ofSeconds(9))
			.then(() -> this.membership.leave(this.membership.nodes().all().get(0)))
			.expectError(RpcException.class)
			.verify(SOON);
	}

	@Test
	void whenTheMemberWasLostThenACallWaitsTwoSeconds() {
		OpenSocket socket = new OpenSocket();
		this.node.tryEmitValue(socket);
		assertThat(this.picker.pickOrWait(Map.of(), Set.of(), null).block(SOON)).isNotNull();
		socket.dispose();
		StepVerifier.withVirtualTime(this::pickOrWaitAsUsual)
			.expectSubscription()
			.expectNoEvent(Duration.ofMillis(1999))
			.thenAwait(Duration.ofMillis(1))
			.expectError(RpcException.class)
			.verify(SOON);
	}

	@Test
	void longerTimeToWaitIsAlsoExtendedForTheFirstConnection() {
		StepVerifier.withVirtualTime(() -> this.picker.pickOrWait(Map.of(), Set.of(), null))
			.expectSubscription()
			.expectNoEvent(WAIT_FOR_WORKER.plusSeconds(5))
			.then(() -> this.node.tryEmitValue(new OpenSocket()))
			.expectNextMatches(NodeConnection::isUsable)
			.expectComplete()
			.verify(SOON);
	}

	@Test
	void whenAShorterTimeToWaitIsSetThenItHolds() {
		StepVerifier.withVirtualTime(() -> this.impatient.pickOrWait(Map.of(), Set.of(), null))
			.expectSubscription()
			.expectNoEvent(Duration.ofMillis(999))
			.thenAwait(Duration.ofMillis(1))
			.expectErrorSatisfies(
					(ex) -> assertThat(ex).hasMessageContaining("The connection to one is still being opened."))
			.verify(SOON);
	}

	private Mono<NodeConnection> pickOrWaitAsUsual() {
		return this.usual.pickOrWait(Map.of(), Set.of(), null);
	}

	@Test
	void whenTheApplicationEndsThenACallFailsAtOnce() {
		NodeConnections connections = TestConnections.toNodes(new FixedMembership(), (address) -> Mono.never(),
				() -> loops);
		connections.close();
		StepVerifier
			.create(new LoadBalancingSelector(AWAITED, connections, Duration.ofDays(1), List.of()).pickOrWait(Map.of(),
					Set.of(), null))
			.verifyErrorSatisfies((ex) -> assertThat(ex).hasMessageContaining("this application is shutting down"));
	}

	private LoadBalancingSelector picker(FixedMembership membership) {
		NodeConnections connections = TestConnections.toNodes(membership, (address) -> Mono.never(), () -> loops);
		return new LoadBalancingSelector(AWAITED, connections, Duration.ofMillis(1), List.of());
	}

	private static final class OpenSocket implements RSocket {

		private final Sinks.Empty<Void> closed = Sinks.empty();

		private volatile boolean disposed;

		@Override
		public void dispose() {
			this.disposed = true;
			this.closed.tryEmitEmpty();
		}

		@Override
		public boolean isDisposed() {
			return this.disposed;
		}

		@Override
		public Mono<Void> onClose() {
			return this.closed.asMono();
		}

	}

	/** An empty set that counts how often it is queried. */
	private static final class Refusing extends AbstractSet<String> {

		private final AtomicInteger looks;

		private Refusing(AtomicInteger looks) {
			this.looks = looks;
		}

		@Override
		public Iterator<String> iterator() {
			return Collections.emptyIterator();
		}

		@Override
		public int size() {
			this.looks.incrementAndGet();
			return 0;
		}

	}

}
