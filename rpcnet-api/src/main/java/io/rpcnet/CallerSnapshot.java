package io.rpcnet;

import java.security.Principal;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The caller on whose behalf calls are made. Not for applications.
 *
 * @param source where the caller was found
 * @param call the context of the incoming call that its code handles, or null
 * @param user its user, or null
 * @param values the values of {@link RpcCallLocal} beans, by bean
 * @param entries further entries of a Reactor context, such as its observation
 * @param doubt why the real caller is unknown, or null. The snapshot is then empty
 * @param scope gives a thread the caller's thread-locals, or null if no scope has
 * produced this snapshot
 * @since 0.1.0
 */
@Internal
public record CallerSnapshot(Source source, @Nullable RpcContext call, @Nullable CallIdentity user,
		Map<RpcCallLocal<?>, Object> values, ContextView entries, @Nullable CallerDoubt doubt,
		@Nullable Supplier<RpcContext.Scope> scope) {

	/** A thread without a call, a user or values. */
	public static final CallerSnapshot ANONYMOUS = new CallerSnapshot(Source.THREAD, null, null, Map.of(),
			Context.empty(), null, null);

	/**
	 * Return a caller that is unknown.
	 * @param doubt the reason
	 * @return the snapshot
	 */
	public static CallerSnapshot unknown(CallerDoubt doubt) {
		return new CallerSnapshot(Source.THREAD, null, null, Map.of(), Context.empty(), doubt, null);
	}

	/**
	 * Return whether what was found on a thread or in a Reactor context belongs to this
	 * caller. Both must belong to the same incoming call, or to none. A user must have
	 * this caller's name, and each value must equal this caller's.
	 * @param found what was found
	 * @return false in doubt
	 */
	public boolean isSameCaller(CallerSnapshot found) {
		return this.doubt == null && incoming() == found.incoming() && isSameUser(found.user)
				&& found.values.entrySet()
					.stream()
					.allMatch((entry) -> entry.getValue().equals(this.values.get(entry.getKey())));
	}

	private boolean isSameUser(@Nullable CallIdentity found) {
		if (found == null || found.equals(this.user)) {
			return true;
		}
		Principal other = found.principal();
		Principal own = (this.user != null) ? this.user.principal() : null;
		return (other != null) ? own != null && Objects.equals(own.getName(), other.getName()) : !found.hasToken();
	}

	/**
	 * Return the incoming call, even if {@link #call} is derived from its context.
	 * @return the original context of the call, or null
	 */
	public @Nullable RpcContext incoming() {
		return (this.call != null) ? this.call.incoming() : null;
	}

	/**
	 * Return whether the caller has no incoming call, no user and no values.
	 * @return whether it is empty
	 */
	public boolean isEmpty() {
		return this.call == null && this.user == null && this.values.isEmpty();
	}

	/**
	 * Return whether a handler or the application has passed the caller on. The thread
	 * and the rest of the subscriber's context may then belong to another caller.
	 * @return whether a context names the caller
	 */
	public boolean isPassedOn() {
		return this.source == Source.HANDLER || this.source == Source.CAPTURED;
	}

	/**
	 * Return what is at stake if this caller is lost, or is the wrong one.
	 * @param reason the reason for the doubt, unless this snapshot has one already
	 * @return the doubt, or null if calls send nothing of this caller
	 */
	public @Nullable CallerDoubt doubt(CallerDoubt.Reason reason) {
		return (this.doubt != null) ? this.doubt
				: CallerDoubt.of(reason, this.user != null && this.user.hasToken(), !this.values.isEmpty());
	}

	/**
	 * Return this caller with another source, user and values.
	 * @param source the source
	 * @param user the user, or null
	 * @param values the values by bean
	 * @return the snapshot
	 */
	public CallerSnapshot with(Source source, @Nullable CallIdentity user, Map<RpcCallLocal<?>, Object> values) {
		return new CallerSnapshot(source, this.call, user, values, this.entries, this.doubt, null);
	}

	/** Where a caller was found. */
	public enum Source {

		/** In the context of an incoming call. */
		HANDLER,

		/** In a context from {@link RpcContext#capture()}. */
		CAPTURED,

		/** In the Reactor context of a request on WebFlux. */
		REQUEST,

		/** On a thread, or in entries that context propagation can copy from one. */
		THREAD

	}

}
