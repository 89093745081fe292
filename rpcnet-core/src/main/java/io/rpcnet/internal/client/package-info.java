/**
 * Sends a call, and retries it where that is safe. Open {@link ClientInvoker} first, then
 * {@link AttemptSender}.
 * <p>
 * The Javadoc of {@code io.rpcnet.client} describes the rules.
 */
@NullMarked
package io.rpcnet.internal.client;

import org.jspecify.annotations.NullMarked;
