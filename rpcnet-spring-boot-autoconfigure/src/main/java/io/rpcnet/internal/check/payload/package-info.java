/**
 * Finds the values that would leak from CBOR and JSON payloads, or that would not arrive.
 * Open {@link PayloadChecks} first.
 */
@NullMarked
package io.rpcnet.internal.check.payload;

import org.jspecify.annotations.NullMarked;
