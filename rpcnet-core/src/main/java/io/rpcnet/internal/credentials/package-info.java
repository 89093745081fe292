/**
 * Gets the tokens that calls of this application carry, and renews them. Open
 * {@link CachedToken} first.
 */
@NullMarked
package io.rpcnet.internal.credentials;

import org.jspecify.annotations.NullMarked;
