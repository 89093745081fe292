package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.server.pool.LentThread;

/**
 * What a call over HTTP has that a call over an RSocket connection lacks.
 *
 * @param caller the caller if it is already authenticated, or null to identify it by the
 * token of the request
 * @param confirmation for a one-way call, is run when the handler is about to be invoked.
 * Null if the caller does not wait for that
 * @param thread a thread that may run a blocking handler, or null
 */
record CallOrigin(@Nullable Caller caller, @Nullable Runnable confirmation, @Nullable LentThread thread) {

	static final CallOrigin RSOCKET = new CallOrigin(null, null, null);

	void confirm() {
		if (this.confirmation != null) {
			this.confirmation.run();
		}
	}

}
