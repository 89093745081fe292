package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLSocketFactory;

import io.netty.handler.ssl.ClientAuth;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.transport.api.Message;
import org.awaitility.Awaitility;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.test.util.ReflectionTestUtils;

import io.rpcnet.TestCertificates;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.internal.cluster.TestMember;
import io.rpcnet.internal.connection.Victim;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.tls.TestTls;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member in its own process and two more in this one, connected by mutual TLS. Offers
 * connections to attackers.
 */
final class GossipVictim implements AutoCloseable {

	private static final Duration MAX_WAIT = Duration.ofSeconds(15);

	// Members are suspected for 3 × 2 ping intervals in a cluster of three; the
	// rest is a margin
	private static final Duration SUSPICION = Duration.ofSeconds(5);

	private static final String[] LABELS = { Victim.LABEL, "witness-1", "witness-2" };

	private final TestCertificates authority;

	private final Victim victim;

	private final int port;

	private final SSLSocketFactory sockets;

	private final GossipTransport spy;

	private final List<TestMember> witnesses;

	private GossipVictim(Victim victim) throws IOException {
		this.victim = victim;
		this.authority = victim.authority();
		this.port = victim.gossipPort();
		this.sockets = factory(this.authority.bundle("attacker"));
		this.spy = new GossipTransport(TestTls.contexts(this.authority.bundles("spy"), "spy", false)
			.get("The spy", "rpcnet.cluster.ssl", null, ClientAuth.REQUIRE), null);
		InetSocketAddress bound = this.spy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
		this.spy.advertise("127.0.0.1:" + bound.getPort());
		this.witnesses = Stream.of("witness-1", "witness-2")
			.map((label) -> TestMember.start(label, this.authority.bundle(label), address()))
			.toList();
		awaitCompany();
		// Opens connections that stay open
		members();
	}

	static GossipVictim start(Path directory) throws IOException {
		return new GossipVictim(Victim.startMember(directory));
	}

	private static SSLSocketFactory factory(SslBundle bundle) {
		return bundle.createSslContext().getSocketFactory();
	}

	/**
	 * Wait until each member sees all others.
	 */
	void awaitCompany() {
		this.witnesses.forEach((witness) -> witness.awaitLabels(LABELS));
		Awaitility.await().atMost(MAX_WAIT).until(() -> this.victim.company().labels().equals(List.of(LABELS)));
	}

	Victim process() {
		return this.victim;
	}

	String address() {
		return "127.0.0.1:" + this.port;
	}

	/**
	 * Wait until all members are there, and return {@link #losses()}.
	 */
	int lost() {
		awaitCompany();
		return losses();
	}

	/**
	 * Return how many nodes have failed or left so far, counted by all three members.
	 */
	int losses() {
		return this.victim.company().lost()
				+ this.witnesses.stream().mapToInt((witness) -> losses(witness.events())).sum();
	}

	private static int losses(List<ClusterEvent> events) {
		return (int) events.stream()
			.filter((event) -> event instanceof NodeFailed || event instanceof NodeLeft)
			.count();
	}

	/**
	 * Check that all members are there, and that none was lost meanwhile.
	 * @param lostBefore the earlier result of {@link #losses()}
	 */
	void assertCompanyIsWhole(int lostBefore) {
		assertThat(this.victim.company().labels()).containsExactly(LABELS);
		this.witnesses.forEach((witness) -> assertThat(witness.labels()).containsExactly(LABELS));
		assertThat(losses()).as("lost").isEqualTo(lostBefore);
	}

	/**
	 * Wait for longer than a member can be suspected before it is removed.
	 */
	void awaitSuspicion() {
		Awaitility.await().during(SUSPICION).atMost(SUSPICION.plus(MAX_WAIT)).until(() -> true);
	}

	/**
	 * Wait until the victim answers with all members.
	 */
	void awaitMembers() {
		Awaitility.await().atMost(MAX_WAIT).until(() -> members().size() == LABELS.length);
	}

	/**
	 * Ask the victim for all members.
	 * @return the members as its engine knows them, itself first
	 */
	List<Member> members() {
		Message answer = this.spy.requestResponse(address(), question(stranger("elsewhere"))).block(MAX_WAIT);
		Collection<?> records = ReflectionTestUtils.invokeMethod(answer.<Object>data(), "getMembership");
		return records.stream()
			.map((known) -> (Member) ReflectionTestUtils.getField(known, "member"))
			.sorted((one, other) -> Boolean.compare(other.address().equals(address()), one.address().equals(address())))
			.toList();
	}

	/**
	 * Ask the victim for all members, after everything that was sent over a connection.
	 * @return the records of the victim's engine, as text
	 * @throws IOException if the connection is closed
	 */
	String members(RawPeer peer) throws IOException {
		Message question = question(stranger("elsewhere"));
		CompletableFuture<Message> answer = this.spy.listen()
			.filter((message) -> question.correlationId().equals(message.correlationId()))
			.next()
			.toFuture();
		peer.send(GossipFrames.frame(question));
		return answer.orTimeout(MAX_WAIT.toSeconds(), TimeUnit.SECONDS).join().data().toString();
	}

	private static Message question(Member asker) {
		try {
			return Message.with(GossipCodec.sync(asker, 0)).correlationId(UUID.randomUUID().toString()).build();
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Return a member that does not exist, with an address that accepts messages.
	 */
	Member stranger(String namespace) {
		return new Member(UUID.randomUUID().toString(), null, this.spy.address(), namespace);
	}

	RawPeer connectPlain() throws IOException {
		return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), this.port));
	}

	/**
	 * Connect with a certificate of the cluster's authority.
	 * @return a peer that has sent nothing after its handshake
	 * @throws IOException if it cannot connect
	 */
	RawPeer connect() throws IOException {
		return RawPeer.connect(this.sockets, this.port);
	}

	RawPeer connectWithoutCertificate() throws IOException {
		return RawPeer.connect(factory(this.authority.bundleWithoutCertificate()), this.port);
	}

	/**
	 * Connect with a certificate of another authority that has the same name.
	 * @return a peer that has completed the handshake on its side
	 * @throws IOException if it cannot connect, or its certificate is refused at once
	 */
	RawPeer connectAsImpostor() throws IOException {
		SslBundle bundle = this.authority.impostor().bundle("attacker", this.authority);
		return RawPeer.connect(factory(bundle), this.port);
	}

	@Override
	public void close() {
		this.witnesses.forEach(TestMember::kill);
		this.spy.close();
		this.victim.close();
	}

}
