/**
 * Reads a Java interface as a contract, once at the start, for both sides. Open
 * {@link Contract} first.
 */
@NullMarked
package io.rpcnet.internal.contract;

import org.jspecify.annotations.NullMarked;
