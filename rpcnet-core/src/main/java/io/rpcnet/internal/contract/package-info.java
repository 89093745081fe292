/**
 * Reads a Java interface as a contract, once at startup, for both sides. Open
 * {@link Contract} first.
 */
@NullMarked
package io.rpcnet.internal.contract;

import org.jspecify.annotations.NullMarked;
