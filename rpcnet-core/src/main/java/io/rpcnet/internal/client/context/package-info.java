/**
 * Gives the code that receives the result of an outgoing call its context. Start with
 * {@link CallerScope}. {@link io.rpcnet.internal.context} describes the whole mechanism.
 */
@NullMarked
package io.rpcnet.internal.client.context;

import org.jspecify.annotations.NullMarked;
