/**
 * Makes Jackson read back what it writes, and warns about what it would lose. Open
 * {@link LostContent} first.
 */
@NullMarked
package io.rpcnet.internal.jackson;

import org.jspecify.annotations.NullMarked;
