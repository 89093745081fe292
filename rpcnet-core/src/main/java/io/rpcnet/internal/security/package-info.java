/**
 * Authenticates callers and enforces access rules. Open {@link CallGate} first. The
 * {@code io.rpcnet.security} package describes the behavior that users observe.
 */
@NullMarked
package io.rpcnet.internal.security;

import org.jspecify.annotations.NullMarked;
