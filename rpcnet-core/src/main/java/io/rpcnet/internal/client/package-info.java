/**
 * Sends a call, and repeats it where that is safe. Open {@link ClientMethod} first.
 */
@NullMarked
package io.rpcnet.internal.client;

import org.jspecify.annotations.NullMarked;
