package io.rpcnet.internal.operations;

import java.net.SocketAddress;
import java.security.Principal;

import org.jspecify.annotations.Nullable;

/**
 * The sender of an operator's request.
 *
 * @param user the user, or null if unknown
 * @param address the remote address, or null for this machine
 * @param rejection why the request must not change anything, or null if it may
 * @param concealment why it must not see a page of this node, or null if it may
 * @param isHere whether it is on this machine, and no proxy speaks for it
 */
public record Requester(@Nullable Principal user, @Nullable SocketAddress address, @Nullable String rejection,
		@Nullable String concealment, boolean isHere) {

	/** A request over JMX. */
	public static final Requester UNKNOWN = new Requester(null, null);

	/**
	 * Create a requester that uses no browser.
	 */
	public Requester(@Nullable Principal user, @Nullable SocketAddress address) {
		this(user, address, null, "Pages are served only by Spring MVC and Spring WebFlux.", false);
	}

}
