package io.rpcnet;

import java.net.SocketAddress;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The context of a call: request ID, deadline, tags and metadata. A contract method may
 * have one parameter of this type, which is not sent as an argument. Instances are
 * immutable, except that an incoming call can be {@link #isCancelled() cancelled} and its
 * deadline is removed once the handler has responded.
 * <p>
 * On the server, the context describes the call being handled. A handler obtains it as a
 * parameter, from the Reactor context ({@link #from}) or from its thread
 * ({@link #current}).
 * <p>
 * On the client, the context sets the deadline of the call, the tags that the called node
 * must have, the affinity key, and the metadata to send. The first context found applies,
 * in this order: the method argument, the Reactor context's value for the key {@code
 * RpcContext.class}, the thread's current context. A call made by a handler inherits the
 * request ID of the call being handled. It also cannot exceed that call's deadline,
 * unless it is {@linkplain #withoutInheritedDeadline() work that must finish}. An
 * inherited deadline never extends the timeout of a call.
 * <p>
 * Work that continues after the response keeps the request ID and the trace. Tags come
 * from the first of these sources that has any: this context, {@code @RpcClient}, the
 * method's properties, the contract's properties.
 * <p>
 * The context of an incoming call, a {@linkplain #capture() captured} context and those
 * derived from them also name a caller: calls relay its token, and send its
 * {@link RpcCallLocal} values. {@link io.rpcnet.client.RelayFrom} has the rule.
 * <p>
 * A contract module whose tests create a context needs the starter in the test scope.
 *
 * @since 0.1.0
 */
public final class RpcContext {

	/**
	 * The key of the caller in a Reactor context. Context propagation never copies it.
	 */
	private static final Object CALLER = CallerSnapshot.class;

	private final @Nullable String requestId;

	private final Map<String, String> tags;

	private final Map<String, String> metadata;

	private final @Nullable String affinity;

	private final @Nullable SocketAddress peer;

	private final @Nullable CallLabels labels;

	private final @Nullable CallIdentity identity;

	private final boolean limited;

	private final long deadlineNanos;

	/** The incoming call that this context was derived from with {@link #mutate()}. */
	private final @Nullable RpcContext origin;

	/** Whether the deadline is that of {@link #origin}. */
	private final boolean inheritsDeadline;

	/** Whether the handler has responded, so that the caller is no longer waiting. */
	private volatile boolean responded;

	private volatile boolean cancelled;

	/** Whether the handler has committed, so that its further calls must finish. */
	private volatile boolean committed;

	/**
	 * Whether calls with this context inherit no deadline. Set before it is published.
	 */
	private boolean detached;

	/** Null once the call has ended, because applications may keep the context. */
	private @Nullable IncomingCall call;

	/**
	 * The caller that this context has captured, or within whose code it has become
	 * current. An incoming call has one only if it has received values.
	 */
	private volatile @Nullable CallerSnapshot caller;

	/** Whether this context comes from {@link #capture()}. Set before it is published. */
	private boolean captured;

	RpcContext(@Nullable String requestId, Map<String, String> tags, Map<String, String> metadata,
			@Nullable String affinity, @Nullable SocketAddress peer, @Nullable CallLabels labels,
			@Nullable CallIdentity identity, boolean limited, long deadlineNanos, @Nullable RpcContext origin,
			boolean inheritsDeadline) {
		this.requestId = requestId;
		this.tags = tags;
		this.metadata = metadata;
		this.affinity = affinity;
		this.peer = peer;
		this.labels = labels;
		this.identity = identity;
		this.limited = limited;
		this.deadlineNanos = deadlineNanos;
		this.origin = origin;
		this.inheritsDeadline = inheritsDeadline;
	}

	/**
	 * Return the context of a call to nodes with the given tags.
	 * @param tags the tag values by name; a node must have all of them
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
	 * @param remaining the time from now to the deadline, greater than zero
	 * @return the context
	 */
	public static RpcContext ofDeadlineAfter(Duration remaining) {
		return builder().deadlineAfter(remaining).build();
	}

	/**
	 * Capture the caller that this thread works for: the user of an HTTP request, or the
	 * caller of the RPC call being handled. A call that gets the result as its argument,
	 * or through {@link #putInto}, relays the token of that caller and the values of
	 * {@link RpcCallLocal} beans, and joins its trace, whichever thread makes it. In a
	 * handler, the token is always that of the call being handled.
	 * <p>
	 * Call this method at the start of a controller or handler. In a callback that
	 * another caller may have triggered, the caller is unknown, so a call that needs it
	 * fails. On WebFlux, the thread has a caller only with
	 * {@code spring.reactor.context-propagation=auto}.
	 * <p>
	 * The result also has the options of the {@link #current() current context}, but not
	 * the metadata of the call being handled. A handler that has changed the value of an
	 * {@code RpcCallLocal} must pass the result of this method to other threads instead
	 * of its own context. If the captured context has no trace, a call joins the trace of
	 * the thread that makes it.
	 * @return the context, which is anonymous if the thread has no caller
	 */
	public static RpcContext capture() {
		return capture(Runtime.CALLERS.capture());
	}

	/**
	 * Like {@link #capture()}, but for calls as this application instead of the thread's
	 * user. Such a call relays no token. It sends the application's own token if there is
	 * one, and otherwise its certificate identifies it.
	 * @return the context
	 */
	public static RpcContext asApplication() {
		CallerSnapshot found = Runtime.CALLERS.capture();
		CallerDoubt doubt = found.doubt();
		return capture(new CallerSnapshot(found.source(), found.call(), CallIdentity.APPLICATION, found.values(),
				found.entries(), (doubt != null) ? CallerDoubt.of(doubt.reason(), false, doubt.values()) : null, null));
	}

	private static RpcContext capture(CallerSnapshot caller) {
		RpcContext current = current();
		Builder builder = (current != null && current.peer == null) ? current.mutate() : builder();
		if (builder.requestId == null && caller.call() != null) {
			builder.requestId = caller.call().requestId;
		}
		builder.captured = caller;
		return builder.build();
	}

	/**
	 * Return a builder for an empty context.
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
		builder.captured = this.captured ? this.caller : null;
		builder.detached = this.detached;
		return builder;
	}

	/**
	 * Return a copy of this context for work that must finish, even if the caller of the
	 * call being handled no longer waits. Calls with the copy use their own timeout, or a
	 * deadline that the application has set. The copy keeps the caller and all other
	 * options, and {@link #isCancelled()} still describes the call being handled.
	 * <p>
	 * These calls inherit no deadline anyway:
	 * <ul>
	 * <li>one-way calls</li>
	 * <li>calls after the handler has responded in time</li>
	 * <li>calls after a thread with the handler's context has committed a transaction
	 * that is not read-only, through a {@code PlatformTransactionManager} bean</li>
	 * <li>calls in a task of Spring Boot's executor with
	 * {@code spring.task.execution.propagate-context=true}, unless they use a context
	 * that the handler has passed to the task</li>
	 * </ul>
	 * @return the context
	 */
	public RpcContext withoutInheritedDeadline() {
		Builder builder = mutate();
		builder.limited = this.limited && !inheritsDeadline();
		builder.detached = true;
		RpcContext copy = builder.build(this.metadata);
		CallerSnapshot named = (this.peer == null) ? this.caller : null;
		RpcContext handled = (named != null) ? named.call() : null;
		copy.caller = (named == null || handled == null) ? named : new CallerSnapshot(named.source(),
				handled.withoutInheritedDeadline(), named.user(), named.values(), named.entries(), named.doubt(), null);
		return copy;
	}

	/**
	 * Return the context stored in a Reactor context under the key {@code
	 * RpcContext.class}. This is either the context of the call being handled or a
	 * context that the application stored.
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
		CallerSnapshot written = (handled != null) ? null : written(context);
		return (written != null) ? written.call() : handled;
	}

	// An incoming call receives its values after it has written its context
	static @Nullable CallerSnapshot written(ContextView context) {
		Object found = context.getOrDefault(CALLER, null);
		return (found instanceof RpcContext named) ? named.caller() : (CallerSnapshot) found;
	}

	static Context write(CallerSnapshot caller, Context context) {
		return context.put(CALLER, caller);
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
		if (context == null || context.peer != null) {
			return context;
		}
		CallerSnapshot caller = context.caller;
		return (caller != null) ? caller.call() : null;
	}

	/** Return the caller on whose behalf this context makes calls, or null. */
	@Nullable CallerSnapshot caller() {
		CallerSnapshot known = (this.peer != null) ? incoming().caller : this.caller;
		if (this.peer == null || (known != null && this.origin == null)) {
			return known;
		}
		return new CallerSnapshot(CallerSnapshot.Source.HANDLER, this, this.identity,
				(known != null) ? known.values() : Map.of(), (known != null) ? known.entries() : Context.empty(), null,
				null);
	}

	void caller(CallerSnapshot caller) {
		this.caller = caller;
	}

	/** Return whether this context names a caller, and does not only have options. */
	boolean namesCaller() {
		return this.peer != null || this.captured;
	}

	/**
	 * Put this context into a Reactor context, under the key {@code RpcContext.class}:
	 * {@code mono.contextWrite(context::putInto)}. If this context names a caller, the
	 * calls of that publisher are made on its behalf. Blocking and future methods in its
	 * operators need {@code spring.reactor.context-propagation=auto} for that.
	 * @param context the Reactor context
	 * @return the Reactor context with this context
	 */
	public Context putInto(Context context) {
		Context added = context.put(RpcContext.class, this);
		return namesCaller() ? added.put(CALLER, this) : added;
	}

	/**
	 * Return this thread's current context. This is either the context of the call being
	 * handled or a context set by {@link #makeCurrent()}.
	 * @return the context, or null when there is none
	 */
	public static @Nullable RpcContext current() {
		CallThread thread = CallThread.find();
		return (thread != null) ? thread.context() : null;
	}

	/**
	 * Make this context current on this thread. Calls that the thread makes use it until
	 * the scope is closed. If this context names a caller, they are made on its behalf,
	 * even in a callback, and the thread gets that caller's user and {@link RpcCallLocal}
	 * values.
	 * @return the scope, to be closed on the same thread; it restores the previous
	 * context
	 */
	public Scope makeCurrent() {
		CallerSnapshot named = namesCaller() ? caller() : null;
		if (named == null) {
			return replaceCurrent();
		}
		Scope assigned = Runtime.CALLERS.assign(named);
		Scope replaced = replaceCurrent();
		return () -> {
			try (assigned) {
				replaced.close();
			}
		};
	}

	Scope replaceCurrent() {
		CallThread thread = CallThread.current();
		RpcContext before = thread.context();
		CallerSnapshot outer = (before != null && !namesCaller()) ? before.caller() : null;
		thread.bringIn((outer != null) ? within(outer) : this);
		return () -> restore(before);
	}

	/** Return this context with other metadata, which is not copied. */
	RpcContext withMetadata(Map<String, String> entries) {
		return mutate().build(entries);
	}

	/**
	 * Return the options of this context, as they are current in the code of a caller.
	 */
	RpcContext within(@Nullable CallerSnapshot caller) {
		RpcContext options = new RpcContext(this.requestId, this.tags, this.metadata, this.affinity, null, null, null,
				this.limited, this.deadlineNanos, this.origin, this.inheritsDeadline);
		options.caller = caller;
		options.detached = this.detached;
		return options;
	}

	static void restore(@Nullable RpcContext context) {
		CallThread thread = (context != null) ? CallThread.current() : CallThread.find();
		if (thread != null) {
			thread.bringIn(context);
		}
	}

	@Nullable CallLabels labels() {
		return this.labels;
	}

	@Nullable CallIdentity identity() {
		return this.identity;
	}

	/**
	 * Remove the deadline of this incoming call, so that it no longer limits work that
	 * the handler has passed to other threads.
	 */
	void markResponded() {
		this.responded = true;
	}

	void markCommitted() {
		incoming().committed = true;
	}

	boolean isDetached() {
		return this.detached || incoming().committed;
	}

	void cancel() {
		this.cancelled = true;
	}

	void call(@Nullable IncomingCall call) {
		this.call = call;
	}

	@Nullable IncomingCall call() {
		return incoming().call;
	}

	/** Return the context of the incoming call that this one is derived from, or this. */
	RpcContext incoming() {
		return (this.origin != null) ? this.origin : this;
	}

	private boolean isLimited() {
		return this.limited && !this.responded
				&& !(this.inheritsDeadline && this.origin != null && this.origin.responded);
	}

	boolean inheritsDeadline() {
		return (this.origin != null) ? this.inheritsDeadline : this.peer != null;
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

	/** Return whether this thread's MDC has the keys of this call, and no others. */
	boolean hasOnlyKeys() {
		return this.labels != null && this.requestId != null && this.labels.areOnlyKeys(this.requestId);
	}

	/**
	 * Return whether a metadata MIME type is reserved by RSocket or RpcNet. Such entries
	 * are never part of {@link #metadata()}.
	 * @param mimeType the MIME type
	 * @return whether it is reserved
	 */
	@Internal
	public static boolean isReserved(String mimeType) {
		return mimeType.startsWith("message/x.rsocket.") || mimeType.startsWith("message/x.rpcnet.");
	}

	/**
	 * Return the request ID that the client and the server log.
	 * @return 1 to 64 characters from {@code [A-Za-z0-9._-]}; on the client, null means
	 * that the ID is inherited from the call being handled or is generated
	 */
	public @Nullable String requestId() {
		return this.requestId;
	}

	/**
	 * Return the tags that the called node must have.
	 * @return the tag values by name; empty on the server
	 */
	public Map<String, String> tags() {
		return this.tags;
	}

	/**
	 * Return the application-defined metadata: the entries of RSocket's composite
	 * metadata, excluding those that RSocket or RpcNet defines.
	 * @return the entry values by MIME type, such as {@code text/x.shop.tenant}
	 */
	public Map<String, String> metadata() {
		return this.metadata;
	}

	/**
	 * Return the affinity key. Calls with the same key are routed to the same node.
	 * @return the key, or null if any node may be called; always null on the server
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
	 * Return the authenticated caller. The caller is identified by the first of these
	 * that is present: the call's token, the connection's token, the connection's
	 * certificate. A {@linkplain #capture() captured} context has the user that it has
	 * captured.
	 * @return the caller, which is an {@code Authentication} if Spring Security is used;
	 * null if the caller is not authenticated, or if this context only has options
	 * @throws IllegalStateException if the context was captured where the user is unknown
	 */
	public @Nullable Principal principal() {
		CallerSnapshot caller = this.captured ? this.caller : null;
		if (caller != null && caller.doubt() != null && caller.doubt().token()) {
			throw caller.doubt().toException("The captured context has no user");
		}
		CallIdentity user = (caller != null) ? caller.user() : this.identity;
		return (user != null) ? user.principal() : null;
	}

	/**
	 * Return the deadline as wall-clock time. {@link #remaining()} is more accurate,
	 * because the system clock can be adjusted.
	 * @return the deadline, or null when there is none
	 */
	public @Nullable Instant deadline() {
		return isLimited() ? Instant.now().plusNanos(this.deadlineNanos - System.nanoTime()) : null;
	}

	/**
	 * Return the time left until the deadline.
	 * @return the time, never negative, or null if there is no deadline or the handler
	 * has already responded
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
	 * @return whether the call was cancelled; false if this context does not belong to an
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

	/** The scope in which a context is current. */
	public interface Scope extends AutoCloseable {

		/** Restore the previous context. */
		@Override
		void close();

	}

	/** Loads the runtime when a context first needs it. */
	private static final class Runtime {

		static final ThreadCallers CALLERS = load();

		// Not with a ServiceLoader, which would read files on an event loop
		private static ThreadCallers load() {
			try {
				return (ThreadCallers) Class.forName("io.rpcnet.internal.context.ThreadCaller")
					.getConstructor()
					.newInstance();
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalStateException("RpcContext needs the dependency rpcnet-spring-boot-starter", ex);
			}
		}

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

		private @Nullable CallerSnapshot captured;

		private boolean detached;

		private Builder() {
		}

		/**
		 * Set the request ID that the client and the server log.
		 * @param requestId 1 to 64 characters from {@code [A-Za-z0-9._-]}
		 * @return this builder
		 * @throws IllegalArgumentException if the ID has an invalid format
		 */
		public Builder requestId(String requestId) {
			Assert.isTrue(requestId.matches("[A-Za-z0-9._-]{1,64}"),
					"'requestId' must be 1 to 64 letters, digits, '.', '_' or '-'");
			this.requestId = requestId;
			return this;
		}

		/**
		 * Add a tag that the called node must have.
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
		 * 128 printable ASCII characters, and not reserved by RSocket or RpcNet
		 * @param text the entry's value
		 * @return this builder
		 * @throws IllegalArgumentException if the MIME type is invalid or reserved
		 */
		public Builder metadata(String mimeType, String text) {
			Assert.isTrue(mimeType.matches("[\\x21-\\x7E]{1,128}"),
					"'mimeType' must be 1 to 128 printable ASCII characters without spaces");
			Assert.isTrue(!isReserved(mimeType),
					"'mimeType' must not start with 'message/x.rsocket.' or 'message/x.rpcnet.'");
			this.metadata.put(mimeType, Objects.requireNonNull(text,
					() -> "The metadata '" + mimeType + "' must not be null. Omit the entry instead"));
			return this;
		}

		/**
		 * Set the affinity key. Calls with the same key are routed to the same node
		 * (consistent hashing), for example to benefit from its cache. The key is not
		 * sent to the server.
		 * <p>
		 * All callers select the same node for a key. Affinity is not guaranteed: another
		 * node is called if the selected node is not connected, is overloaded, or has
		 * failed the call.
		 * @param key the key, such as {@code customer-17}; must not be empty
		 * @return this builder
		 */
		public Builder affinity(String key) {
			Assert.hasLength(key, "'key' must not be empty");
			this.affinity = key;
			return this;
		}

		/**
		 * Set the deadline of the call, which also applies to its nested calls.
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
			return build(Map.copyOf(this.metadata));
		}

		private RpcContext build(Map<String, String> entries) {
			RpcContext built = new RpcContext(this.requestId, Map.copyOf(this.tags), entries, this.affinity, this.peer,
					this.labels, this.identity, this.limited, this.deadlineNanos, this.origin, this.inheritsDeadline);
			built.caller = this.captured;
			built.captured = this.captured != null;
			built.detached = this.detached;
			return built;
		}

	}

}
