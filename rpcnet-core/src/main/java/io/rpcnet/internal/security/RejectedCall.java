package io.rpcnet.internal.security;

import java.net.SocketAddress;
import java.security.Principal;
import java.security.cert.X509Certificate;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;

/**
 * A call that was rejected by a rule, by method security or by the handler.
 *
 * @param route the called route
 * @param caller the caller, or null when it is anonymous
 * @param certificate the certificate of the connection, or null without one
 * @param peer the address of the peer
 * @param status the status that the caller receives
 * @param reason why it was rejected, without any text from the application's code
 * @param enforced false if the call continued, because rules are not enforced
 */
public record RejectedCall(String route, @Nullable Principal caller, @Nullable X509Certificate certificate,
		SocketAddress peer, RpcStatus status, String reason, boolean enforced) {

}
