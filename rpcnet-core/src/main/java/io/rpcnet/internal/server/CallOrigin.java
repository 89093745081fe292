package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.server.pool.LentThread;

/**
 * What a call over HTTP has that a call over an RSocket connection lacks.
 *
 * @param caller the caller if it is already authenticated, or null to identify it by the
 * token of the request
 * @param thread a thread that may run a blocking handler, or null
 */
record CallOrigin(@Nullable Caller caller, @Nullable LentThread thread) {

	static final CallOrigin RSOCKET = new CallOrigin(null, null);

}
