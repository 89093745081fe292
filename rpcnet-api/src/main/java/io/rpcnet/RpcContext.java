package io.rpcnet;

import java.net.SocketAddress;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The context of a call: request id, deadline, tags and metadata. A method of a contract
 * may have one parameter of this type, which is not sent as an argument. Immutable,
 * except that an incoming call can be {@link #isCancelled() cancelled}, and has no
 * deadline any more once it is answered.
 * <p>
 * On the server it describes the call being handled. A handler gets it as a parameter,
 * from the Reactor context ({@link #from}) or from its thread ({@link #current}).
 * <p>
 * On the client it sets the deadline of the call, the tags that the node must have, the
 * key whose calls go to one node, and metadata to send. The first context found applies:
 * the parameter of the call, the Reactor context's value for the key
 * {@code RpcContext.class}, the context that is current on the thread. A call made by a
 * handler keeps the request id of the call being handled, and never outlives its deadline
 * as long as the caller waits for an answer.
 *
 * @since 0.1.0
 */
public final class RpcContext {

	private static final Object HANDLED = RpcContext.class.getName() + ".handled";

	private final @Nullable String requestId;

	private final Map<String, String> tags;

	private final Map<String, String> metadata;

	private final @Nullable String affinity;

	private final @Nullable SocketAddress peer;

	private final @Nullable CallLabels labels;

	private final @Nullable CallIdentity identity;

	private final boolean limited;

	private final long deadlineNanos;

	/** The call that was being handled when this context became current. */
	private final @Nullable RpcContext handled;

	/** The incoming call that this context was derived from with {@link #mutate()}. */
	private final @Nullable RpcContext origin;

	/** Whether the deadline is that of {@link #origin}. */
	private final boolean inheritsDeadline;

	/** Whether the incoming call was answered, so that nobody waits for it any more. */
	private volatile boolean answered;

	private volatile boolean cancelled;

	RpcContext(@Nullable String requestId, Map<String, String> tags, Map<String, String> metadata,
			@Nullable String affinity, @Nullable SocketAddress peer, @Nullable CallLabels labels,
			@Nullable CallIdentity identity, boolean limited, long deadlineNanos, @Nullable RpcContext handled,
			@Nullable RpcContext origin, boolean inheritsDeadline) {
		this.requestId = requestId;
		this.tags = tags;
		this.metadata = metadata;
		this.affinity = affinity;
		this.peer = peer;
		this.labels = labels;
		this.identity = identity;
		this.limited = limited;
		this.deadlineNanos = deadlineNanos;
		this.handled = handled;
		this.origin = origin;
		this.inheritsDeadline = inheritsDeadline;
	}

	/**
	 * Return the context of a call to nodes with the given tags.
	 * @param tags name and value of each tag; a node must have all of them
	 * @return the context
	 */
	public static RpcContext ofTags(Map<String, String> tags) {
		Assert.notNull(tags, "'tags' must not be null");
		Builder builder = builder();
		tags.forEach(builder::tag);
		return builder.build();
	}

	/**
	 * Return the context of a call with a deadline.
	 * @param remaining the time from now to the deadline, longer than zero
	 * @return the context
	 */
	public static RpcContext ofDeadlineAfter(Duration remaining) {
		return builder().deadlineAfter(remaining).build();
	}

	/**
	 * Return a builder of a context in which nothing is set.
	 * @return the builder
	 */
	public static Builder builder() {
		return new Builder();
	}

	/**
	 * Return a builder with the values of this context.
	 * @return the builder
	 */
	public Builder mutate() {
		Builder builder = new Builder();
		builder.requestId = this.requestId;
		builder.tags.putAll(this.tags);
		builder.metadata.putAll(this.metadata);
		builder.affinity = this.affinity;
		builder.peer = this.peer;
		builder.labels = this.labels;
		builder.identity = this.identity;
		builder.limited = this.limited;
		builder.deadlineNanos = this.deadlineNanos;
		builder.origin = (this.origin == null && this.peer != null) ? this : this.origin;
		builder.inheritsDeadline = this.origin == null || this.inheritsDeadline;
		return builder;
	}

	/**
	 * Return the context that a Reactor context has for the key {@code RpcContext.class}:
	 * that of the call being handled, or one that the application put there.
	 * @param context the Reactor context
	 * @return the context, or null when there is none
	 */
	public static @Nullable RpcContext from(ContextView context) {
		return context.getOrDefault(RpcContext.class, null);
	}

	/**
	 * Return the context of the call being handled, even if the application has put its
	 * own context into the Reactor context.
	 * @param context the Reactor context
	 * @return the context, or null when no call is being handled
	 */
	public static @Nullable RpcContext handled(ContextView context) {
		RpcContext handled = handled(from(context));
		return (handled != null) ? handled : context.getOrDefault(HANDLED, null);
	}

	/**
	 * Return the context of the call that this thread handles, even if the application
	 * has made its own context current.
	 * @return the context, or null when no call is being handled
	 */
	public static @Nullable RpcContext handled() {
		return handled(current());
	}

	static @Nullable RpcContext handled(@Nullable RpcContext context) {
		return (context == null || context.peer != null) ? context : context.handled;
	}

	/**
	 * Put this context into a Reactor context, under the key {@code RpcContext.class}:
	 * {@code mono.contextWrite(context::putInto)}.
	 * @param context the Reactor context
	 * @return the Reactor context with this context
	 */
	public Context putInto(Context context) {
		Context added = context.put(RpcContext.class, this);
		return (this.peer != null) ? added.put(HANDLED, this) : added;
	}

	/**
	 * Return the context that is current on this thread: that of the call being handled,
	 * or one set by {@link #makeCurrent()}.
	 * @return the context, or null when there is none
	 */
	public static @Nullable RpcContext current() {
		CallThread thread = CallThread.find();
		return (thread != null) ? thread.context() : null;
	}

	/**
	 * Make this context current on this thread. Calls that the thread makes use it until
	 * the scope is closed.
	 * @return the scope, to be closed on the same thread; it restores the previous
	 * context
	 */
	public Scope makeCurrent() {
		CallThread thread = CallThread.current();
		RpcContext before = thread.context();
		RpcContext handled = (this.peer == null) ? handled(before) : null;
		thread.bringIn((handled != null) ? during(handled) : this);
		return () -> restore(before);
	}

	private RpcContext during(RpcContext handled) {
		return new RpcContext(this.requestId, this.tags, this.metadata, this.affinity, null, null, null, this.limited,
				this.deadlineNanos, handled, this.origin, this.inheritsDeadline);
	}

	static void restore(@Nullable RpcContext context) {
		CallThread.current().bringIn(context);
	}

	@Nullable CallLabels labels() {
		return this.labels;
	}

	@Nullable CallIdentity identity() {
		return this.identity;
	}

	/**
	 * Lift the deadline of this incoming call from what its handler has left to others.
	 */
	void answered() {
		this.answered = true;
	}

	void cancel() {
		this.cancelled = true;
	}

	private boolean isLimited() {
		return this.limited && !this.answered
				&& !(this.inheritsDeadline && this.origin != null && this.origin.answered);
	}

	boolean isLimitedTo(long nanos) {
		return isLimited() && this.deadlineNanos == nanos;
	}

	/** Put the request id and the labels of this call into this thread's MDC. */
	void putKeys() {
		if (this.labels != null && this.requestId != null) {
			this.labels.put(this.requestId);
		}
	}

	/**
	 * Return whether a MIME type of metadata belongs to RSocket or this library. Such
	 * entries are never part of {@link #metadata()}.
	 * @param mimeType the MIME type
	 * @return whether it is reserved
	 */
	public static boolean isReserved(String mimeType) {
		return mimeType.startsWith("message/x.rsocket.") || mimeType.startsWith("message/x.rpcnet.");
	}

	/**
	 * Return the id that both sides log.
	 * @return 1 to 64 of {@code [A-Za-z0-9._-]}; null on the client to keep the id of the
	 * call being handled, or to create one
	 */
	public @Nullable String requestId() {
		return this.requestId;
	}

	/**
	 * Return the tags that the node must have.
	 * @return name and value of each tag; empty on the server
	 */
	public Map<String, String> tags() {
		return this.tags;
	}

	/**
	 * Return the application's own metadata: entries of RSocket's composite metadata,
	 * without those that RSocket or this library defines.
	 * @return the text of each entry by its MIME type, such as {@code text/x.shop.tenant}
	 */
	public Map<String, String> metadata() {
		return this.metadata;
	}

	/**
	 * Return the key whose calls go to one node.
	 * @return the key, or null when any node may be called, and on the server
	 */
	public @Nullable String affinity() {
		return this.affinity;
	}

	/**
	 * Return the address of the caller.
	 * @return the address, or null on the client
	 */
	public @Nullable SocketAddress peer() {
		return this.peer;
	}

	/**
	 * Return the caller. The token of the call identifies it, or else the token of the
	 * connection, or else the certificate of the connection.
	 * @return the caller, with Spring Security its {@code Authentication}; null when it
	 * proved no identity, and on the client
	 */
	public @Nullable Principal principal() {
		return (this.identity != null) ? this.identity.principal() : null;
	}

	/**
	 * Return the deadline by the wall clock. {@link #remaining()} is more exact, as the
	 * wall clock may be adjusted.
	 * @return the deadline, or null when there is none
	 */
	public @Nullable Instant deadline() {
		return isLimited() ? Instant.now().plusNanos(this.deadlineNanos - System.nanoTime()) : null;
	}

	/**
	 * Return the time left until the deadline.
	 * @return the time, never negative, or null when there is no deadline, or the handled
	 * call was answered
	 */
	public @Nullable Duration remaining() {
		return isLimited() ? Duration.ofNanos(Math.max(0, this.deadlineNanos - System.nanoTime())) : null;
	}

	/**
	 * Return whether the deadline has passed, so that the caller no longer waits.
	 * @return whether no time is left
	 */
	public boolean isExpired() {
		return isLimited() && this.deadlineNanos - System.nanoTime() <= 0;
	}

	/**
	 * Return whether the call being handled has ended without a response from its
	 * handler: the caller has cancelled it, the deadline has passed, the connection is
	 * lost, or a drain has timed out. A long-running handler that is not interrupted
	 * should check this wherever it can stop safely.
	 * @return whether the call was cancelled; false if this context belongs to no
	 * incoming call
	 */
	public boolean isCancelled() {
		RpcContext incoming = (this.origin != null) ? this.origin : handled(this);
		if (incoming != this) {
			return incoming != null && incoming.isCancelled();
		}
		return this.cancelled || isExpired();
	}

	@Override
	public String toString() {
		return "RpcContext[requestId=%s, tags=%s, metadata=%s, peer=%s, remaining=%s]".formatted(this.requestId,
				this.tags, this.metadata.keySet(), this.peer, remaining());
	}

	/** The time for which a context is current. */
	public interface Scope extends AutoCloseable {

		/** Restore the previous context. */
		@Override
		void close();

	}

	/** Builds a context. Not thread-safe. */
	public static final class Builder {

		private final Map<String, String> tags = new HashMap<>();

		private final Map<String, String> metadata = new HashMap<>();

		private @Nullable String requestId;

		private @Nullable String affinity;

		private @Nullable SocketAddress peer;

		private @Nullable CallLabels labels;

		private @Nullable CallIdentity identity;

		private boolean limited;

		private long deadlineNanos;

		private @Nullable RpcContext origin;

		private boolean inheritsDeadline;

		private Builder() {
		}

		/**
		 * Set the id that both sides log.
		 * @param requestId 1 to 64 of {@code [A-Za-z0-9._-]}
		 * @return this builder
		 * @throws IllegalArgumentException if the id has another form
		 */
		public Builder requestId(String requestId) {
			Assert.isTrue(requestId.matches("[A-Za-z0-9._-]{1,64}"),
					"'requestId' must be 1 to 64 letters, digits, '.', '_' or '-'");
			this.requestId = requestId;
			return this;
		}

		/**
		 * Add a tag that the node must have.
		 * @param name the tag's name
		 * @param value the tag's value
		 * @return this builder
		 */
		public Builder tag(String name, String value) {
			this.tags.put(name, value);
			return this;
		}

		/**
		 * Add an entry of composite metadata to send with the call.
		 * @param mimeType the entry's MIME type, such as {@code text/x.shop.tenant}: 1 to
		 * 128 printable ASCII characters, and no type of RSocket or this library
		 * @param text the text
		 * @return this builder
		 * @throws IllegalArgumentException if the MIME type has another form
		 */
		public Builder metadata(String mimeType, String text) {
			Assert.isTrue(mimeType.matches("[\\x21-\\x7E]{1,128}"),
					"'mimeType' must be 1 to 128 printable ASCII characters without spaces");
			Assert.isTrue(!isReserved(mimeType),
					"'mimeType' must not start with 'message/x.rsocket.' or 'message/x.rpcnet.'");
			this.metadata.put(mimeType, text);
			return this;
		}

		/**
		 * Send calls with the same key to the same node, for example because it caches
		 * what they need. The key is not sent.
		 * <p>
		 * All callers choose the same node for a key. This is no guarantee: another node
		 * is called when that one is not connected, is overloaded, or has failed the
		 * call.
		 * @param key the key, such as {@code customer-17}; must not be empty
		 * @return this builder
		 */
		public Builder affinity(String key) {
			Assert.hasLength(key, "'key' must not be empty");
			this.affinity = key;
			return this;
		}

		/**
		 * Set the deadline of the call, and of all calls that it causes.
		 * @param remaining the time from now to the deadline
		 * @return this builder
		 */
		public Builder deadlineAfter(Duration remaining) {
			return deadline(System.nanoTime() + remaining.toNanos());
		}

		Builder deadline(long nanos) {
			this.limited = true;
			this.deadlineNanos = nanos;
			this.inheritsDeadline = false;
			return this;
		}

		/**
		 * Build the context.
		 * @return the context
		 */
		public RpcContext build() {
			return new RpcContext(this.requestId, Map.copyOf(this.tags), Map.copyOf(this.metadata), this.affinity,
					this.peer, this.labels, this.identity, this.limited, this.deadlineNanos, null, this.origin,
					this.inheritsDeadline);
		}

	}

}
