/**
 * Writes and reads simple values as CBOR without Jackson, byte for byte as Jackson does.
 * Open {@link CborValueCodec} first.
 * <p>
 * This saves two fifths of the CPU time of a call that sends and returns a small record,
 * measured with {@code benchmarks/side-by-side}, with 64 calls in flight.
 */
@NullMarked
package io.rpcnet.internal.cbor;

import org.jspecify.annotations.NullMarked;
