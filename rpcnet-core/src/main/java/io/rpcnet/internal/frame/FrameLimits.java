package io.rpcnet.internal.frame;

import io.netty.channel.WriteBufferWaterMark;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.LimitException;

/**
 * How much a peer may send, in bytes, and the properties that set it.
 *
 * @param maxFrame the longest frame; a longer one closes the connection
 * @param maxPayload the most data of one payload, whole or in fragments
 * @param maxMetadata the most metadata of one payload, or of SETUP
 * @param maxStreams the most payloads that may be incomplete at a time
 * @param prefix the prefix of the properties: {@code rpcnet.server} or
 * {@code rpcnet.client}. Clients have no property for metadata; the one for payloads
 * limits both
 */
public record FrameLimits(int maxFrame, int maxPayload, int maxMetadata, int maxStreams, String prefix) {

	/**
	 * Larger payloads are sent in fragments of this size, so that small ones can pass
	 * between them. A peer does not announce the longest frame that it accepts, so no
	 * listener may accept less than this.
	 */
	public static final int FRAGMENT_SIZE = 128 * 1024;

	/** Up to this size, copying a frame is cheaper than a separate write. */
	static final int COPY_LIMIT = 4 * 1024;

	/** How many bytes may wait to be written before streams pause. */
	public static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(FRAGMENT_SIZE, 2 * FRAGMENT_SIZE);

	/** The least value of {@link #maxHeld()}, for connections with small payloads. */
	private static final int LEAST_HELD = 16 * 1024 * 1024;

	private static final int LEAST_DROPPED = 64 * 1024 * 1024;

	private static final int PARALLEL_PAYLOADS = 4;

	private static final String MAX_PAYLOAD = ".max-payload-size";

	/** The prefix of the properties of servers. */
	public static final String SERVER = "rpcnet.server";

	/** The prefix of the properties of clients. */
	public static final String CLIENT = "rpcnet.client";

	public static FrameLimits ofClient(int maxFrame, int maxPayload, int maxStreams) {
		return new FrameLimits(maxFrame, maxPayload, Math.min(maxPayload, maxFrame), maxStreams, CLIENT);
	}

	/**
	 * Return whether these limits apply to what servers send.
	 * @return whether this side is a client
	 */
	public boolean areOfClient() {
		return this.prefix.equals(CLIENT);
	}

	/**
	 * Return the size of the fragments to send. A side sends no longer frames than it
	 * accepts.
	 * @return the size with the header
	 */
	public int fragmentSize() {
		return Math.min(FRAGMENT_SIZE, this.maxFrame);
	}

	String payloadKey() {
		return this.prefix + MAX_PAYLOAD;
	}

	String metadataKey() {
		return this.prefix + (areOfClient() ? MAX_PAYLOAD : ".max-metadata-size");
	}

	/**
	 * Return how many bytes of incomplete payloads a connection may hold: four of the
	 * largest payloads, but at least 16 MiB.
	 */
	long maxHeld() {
		return Math.max(LEAST_HELD, (long) PARALLEL_PAYLOADS * this.maxPayload);
	}

	/**
	 * Return the limit to set in rsocket-java for a payload with metadata and header. It
	 * is never reached, as {@link InboundLimits} rejects smaller payloads.
	 * @return more than any payload that is accepted
	 */
	public int maxReassembled() {
		long most = (long) this.maxPayload + this.maxMetadata + this.maxFrame;
		return (int) Math.min(Integer.MAX_VALUE, most);
	}

	/**
	 * Return how many bytes of one payload may arrive after it was rejected, before the
	 * connection is closed. Some peers send a payload to its end, so this is at least the
	 * default of their own limit.
	 */
	long maxDropped() {
		return Math.max(LEAST_DROPPED, this.maxPayload) + (long) this.maxFrame;
	}

	/**
	 * Return how many bytes may be unsent before reading from the peer pauses: one of the
	 * largest payloads and a frame, so that one response alone does not delay the
	 * requests after it.
	 */
	long maxUnsent() {
		return (long) this.maxPayload + this.maxFrame;
	}

	/**
	 * Return the failure if a payload is too large, or null if it is not.
	 * @param metadata the bytes of its metadata
	 * @param data the bytes of its data
	 */
	@Nullable RpcException excess(long metadata, long data) {
		if (metadata > this.maxMetadata) {
			return tooMuchMetadata("The payload");
		}
		if (data > this.maxPayload) {
			return exhausted("The payload is larger than %d bytes: send less at a time, or raise '%s' on the receiver."
				.formatted(this.maxPayload, payloadKey()), false, payloadKey());
		}
		return null;
	}

	RpcException tooMuchMetadata(String subject) {
		return exhausted("%s has more than %d bytes of metadata: send less, or raise '%s' on the receiver."
			.formatted(subject, this.maxMetadata, metadataKey()), false, metadataKey());
	}

	RpcException tooMuchHeld() {
		return exhausted(
				("The connection has more than %d bytes of partly received payloads: send "
						+ "fewer at a time, or raise '%s' on the receiver.")
					.formatted(maxHeld(), payloadKey()),
				true, payloadKey());
	}

	RpcException tooManyStreams() {
		String key = areOfClient() ? "" : this.prefix + ".max-requests-per-connection";
		String advice = key.isEmpty() ? "" : ", or raise '" + key + "' on the receiver";
		return exhausted("The connection has more than %d partly received payloads: send fewer at a time%s."
			.formatted(this.maxStreams, advice), true, key);
	}

	private static RpcException exhausted(String message, boolean retryable, String property) {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED, message, RpcStatus.RESOURCE_EXHAUSTED.type(), retryable,
				null, new LimitException(property));
	}

}
