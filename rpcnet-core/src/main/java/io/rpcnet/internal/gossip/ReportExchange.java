package io.rpcnet.internal.gossip;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.BufferOverflowStrategy;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.tls.CertificateNames;

/**
 * Requests the report of a member over the gossip port, which also works if the member
 * has no RPC listener, or if its event loops are blocked.
 * <p>
 * The messages are a metadata request and its response, with one more header. Released
 * nodes would close the connection after a new kind of message.
 *
 * @param transport sends and receives the messages
 * @param self this node
 * @param members finds a member by its gossip address
 */
public record ReportExchange(GossipNetwork transport, Member self, Function<String, Optional<Member>> members) {

	/** Has the query in a request, and is empty in a response. */
	private static final String REPORT = "report";

	/** The names in the sender's certificate. Only the receiver sets this header. */
	private static final String PEER = "peer";

	/**
	 * Keeps the largest responses far below the rate limit of a connection, which probes
	 * share.
	 */
	private static final Duration PAUSE = Duration.ofMillis(150);

	private static final int MAX_WAITING = 8;

	private static final int MAX_INFLATED = 512 * 1024;

	static boolean isReport(Message message) {
		return message.header(REPORT) != null;
	}

	/** Add the verified identity of its sender to a received message. */
	static Message from(@Nullable X509Certificate certificate, Message message) {
		return Message.with(message)
			.header(PEER, (certificate != null) ? String.join("\n", CertificateNames.describe(certificate)) : "")
			.build();
	}

	/** Respond to requests, one at a time. */
	public void serve(Responder responder) {
		this.transport.listen()
			.filter((message) -> isReport(message) && MetadataStoreImpl.GET_METADATA_REQ.equals(message.qualifier()))
			.onBackpressureBuffer(MAX_WAITING, BufferOverflowStrategy.DROP_OLDEST)
			.concatMap((request) -> respond(request, responder).then(Mono.delay(PAUSE, this.transport.scheduler()))
				.onErrorComplete())
			.subscribe();
	}

	// An unreachable requester must not delay the others, so sending is not awaited
	private Mono<Message> respond(Message request, Responder responder) {
		return Mono
			.defer(() -> responder.respond(Objects.toString(request.header(PEER), ""),
					URLDecoder.decode(request.header(REPORT), StandardCharsets.UTF_8)))
			.flatMap((report) -> Mono.fromCallable(() -> GossipCodec.metadataResponse(this.self, deflate(report))))
			.map((response) -> Message.with(response).correlationId(request.correlationId()).header(REPORT, "").build())
			.doOnNext((response) -> this.transport.send(request.sender(), response).onErrorComplete().subscribe());
	}

	/**
	 * Request a report, without a time limit.
	 * @param address the gossip address of a member
	 * @param query lines for its responder. Those that exceed the limit of a header are
	 * left out
	 * @return the compressed report, for {@link #inflate}; empty if the response contains
	 * none
	 */
	public Mono<InputStream> request(String address, String query) {
		String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
		String header = (encoded.length() <= ValueReader.MAX_TEXT) ? encoded
				: encoded.substring(0, Math.max(0, encoded.lastIndexOf("%0A", ValueReader.MAX_TEXT)));
		return Mono
			.fromCallable(() -> GossipCodec.metadataRequest(this.self.address(),
					this.members.apply(address).orElseThrow(() -> new IOException("it has left the cluster"))))
			.subscribeOn(this.transport.scheduler())
			.map((request) -> Message.with(request)
				.correlationId(UUID.randomUUID().toString())
				.header(REPORT, header)
				.build())
			.flatMap((request) -> this.transport.requestResponse(address, request))
			.filter(ReportExchange::isReport)
			.flatMap((response) -> Mono.fromCallable(() -> GossipCodec.content(response)));
	}

	private static byte[] deflate(byte[] report) throws IOException {
		try (InputStream deflated = new DeflaterInputStream(new ByteArrayInputStream(report))) {
			byte[] content = deflated.readAllBytes();
			return (content.length <= ValueReader.MAX_METADATA && report.length <= MAX_INFLATED) ? content
					: new byte[0];
		}
	}

	/** Decompress a report, up to a limit. Not for the thread of the engine. */
	public static byte[] inflate(InputStream report) throws IOException {
		if (report.available() == 0) {
			throw new IOException("its report is too large for the gossip port");
		}
		try (InputStream inflated = new InflaterInputStream(report)) {
			return inflated.readNBytes(MAX_INFLATED);
		}
	}

	/** Creates the reports of this node. */
	public interface Responder {

		/**
		 * Create a report, without blocking this thread.
		 * @param peer the verified names of the requesting node, one on each line; empty
		 * without TLS
		 * @param query what that node has sent
		 */
		Mono<byte[]> respond(String peer, String query);

	}

}
