package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.security.Caller;

/**
 * What distinguishes a call over HTTP from a call over an RSocket connection.
 *
 * @param caller the caller if it is already authenticated, or null to identify it by the
 * token of the request
 * @param confirmation for a one-way call, is run when the handler is about to be invoked.
 * Null for other calls
 */
record HttpOrigin(@Nullable Caller caller, @Nullable Runnable confirmation) {

}
