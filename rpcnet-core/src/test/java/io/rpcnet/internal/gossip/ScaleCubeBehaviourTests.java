package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetector;
import io.scalecube.cluster.fdetector.FailureDetectorEvent;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipProtocol;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.publisher.TestPublisher;
import reactor.test.scheduler.VirtualTimeScheduler;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the undocumented behaviour of ScaleCube that this package relies on. The test
 * takes the place of the other members.
 */
class ScaleCubeBehaviourTests {

	private final Member self = new Member("self", null, "127.0.0.1:1", "rpcnet");

	private final Member other = new Member("other", null, "127.0.0.1:2", "rpcnet");

	private final ClusterConfig config = ClusterConfig.defaultLanConfig()
		.membership((each) -> each.namespace("rpcnet"));

	private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

	private final TestPublisher<Message> received = TestPublisher.create();

	private final TestPublisher<FailureDetectorEvent> verdicts = TestPublisher.create();

	private final List<Message> sent = new ArrayList<>();

	private final List<Message> gossiped = new ArrayList<>();

	private final List<Runnable> delayed = new ArrayList<>();

	private final List<Runnable> periodic = new ArrayList<>();

	@Test
	void metadataResponseRepeatsTheCorrelationIdButNoOtherHeader() throws Exception {
		new MetadataStoreImpl(this.self, transport(), "metadata", this.config, this.clock).start();
		Message request = Message.with(GossipCodec.metadataRequest(this.other.address(), this.self))
			.correlationId("secret")
			.header("report", "summary")
			.build();
		assertThat(request).matches(ReportExchange::isReport);
		this.received.next(request);
		assertThat(this.sent).noneMatch(ReportExchange::isReport)
			.extracting(Message::correlationId)
			.containsExactly("secret");
	}

	@Test
	void recordsAreComparedByValue() throws IOException {
		MembershipRecords first = MembershipRecords.of(GossipCodec.sync(this.other, 1));
		assertThat(first.members()).containsExactly(this.other);
		assertThat(first).isEqualTo(MembershipRecords.of(GossipCodec.sync(this.other, 1)))
			.isNotEqualTo(MembershipRecords.of(GossipCodec.sync(this.other, 2)));
	}

	@Test
	void suspicionIsGossipedButDeathIsNot() throws Exception {
		MembershipProtocol membership = startWithOtherMember();
		detect(MemberStatus.SUSPECT);
		assertThat(this.gossiped).hasSize(1);
		detect(MemberStatus.DEAD);
		assertThat(membership.otherMembers()).isEmpty();
		assertThat(this.gossiped).hasSize(1);
	}

	@Test
	void removalIsTheOnlyDelayedTask() throws Exception {
		MembershipProtocol membership = startWithOtherMember();
		detect(MemberStatus.SUSPECT);
		assertThat(this.delayed).hasSize(1);
		this.delayed.get(0).run();
		assertThat(membership.otherMembers()).isEmpty();
	}

	@Test
	void syncIsTheOnlyPeriodicTask() throws Exception {
		startWithOtherMember();
		assertThat(this.periodic).hasSize(1);
		this.periodic.get(0).run();
		assertThat(this.sent).extracting(Message::qualifier).containsExactly(MembershipProtocolImpl.SYNC);
	}

	private void detect(MemberStatus status) {
		this.verdicts.next(BeanUtils.instantiateClass(PartitionCheck.EVENT, this.other, status));
	}

	private MembershipProtocol startWithOtherMember() throws IOException {
		FailureDetector detector = mock();
		given(detector.listen()).willReturn(this.verdicts.flux());
		GossipProtocol gossip = mock();
		given(gossip.listen()).willReturn(Flux.never());
		given(gossip.spread(any()))
			.willAnswer((call) -> Mono.fromRunnable(() -> this.gossiped.add(call.getArgument(0))));
		Transport transport = transport();
		MembershipProtocol membership = new MembershipProtocolImpl(this.self, transport, detector, gossip,
				new MetadataStoreImpl(this.self, transport, "metadata", this.config, this.clock), this.config,
				new FixedDelayScheduler(this.clock, (task, delay, unit) -> hold(task, this.delayed),
						(task, delay, unit) -> hold(task, this.periodic)));
		membership.start().block(SOON);
		this.received.next(GossipCodec.sync(this.other, 0));
		assertThat(membership.otherMembers()).containsExactly(this.other);
		this.sent.clear();
		this.gossiped.clear();
		return membership;
	}

	private static Disposable hold(Runnable task, List<Runnable> tasks) {
		tasks.add(task);
		return Disposables.single();
	}

	private Transport transport() throws IOException {
		Transport transport = mock();
		given(transport.address()).willReturn(this.self.address());
		given(transport.listen()).willReturn(this.received.flux());
		given(transport.send(any(), any()))
			.willAnswer((call) -> Mono.fromRunnable(() -> this.sent.add(call.getArgument(1))));
		given(transport.requestResponse(any(), any()))
			.willReturn(Mono.just(GossipCodec.metadataResponse(this.other, new byte[1])));
		return transport;
	}

}
