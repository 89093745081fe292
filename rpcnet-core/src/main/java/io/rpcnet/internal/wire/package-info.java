/**
 * Writes and reads the metadata, payloads and errors of calls. Open {@link CallMetadata}
 * first. {@link BorrowedPayload} shows who owns the bytes of a payload, and for how long.
 */
@NullMarked
package io.rpcnet.internal.wire;

import org.jspecify.annotations.NullMarked;
