/**
 * Keeps log lines safe, few and tied to their call. Open {@link Printable} first.
 */
@NullMarked
package io.rpcnet.internal.log;

import org.jspecify.annotations.NullMarked;
