/**
 * Verifies the tokens of callers. Open {@link TokenDecoders} first.
 */
@NullMarked
package io.rpcnet.internal.jwt;

import org.jspecify.annotations.NullMarked;
