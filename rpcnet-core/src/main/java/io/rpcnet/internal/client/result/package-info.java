/**
 * Delivers the results of outgoing calls, and runs publishers in the scope of their
 * caller. {@link io.rpcnet.internal.context} describes the whole mechanism.
 */
@NullMarked
package io.rpcnet.internal.client.result;

import org.jspecify.annotations.NullMarked;
