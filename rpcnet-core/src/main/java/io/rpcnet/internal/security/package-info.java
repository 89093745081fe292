/**
 * Finds out who calls, and decides who may. Open {@link CallGate} first.
 */
@NullMarked
package io.rpcnet.internal.security;

import org.jspecify.annotations.NullMarked;
