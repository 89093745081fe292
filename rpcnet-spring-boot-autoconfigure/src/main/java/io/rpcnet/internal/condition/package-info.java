/**
 * Conditions that decide which auto-configurations apply, and which of their beans are
 * lazy. Open {@link ConditionalOnRpcServer} first.
 */

@NullMarked
package io.rpcnet.internal.condition;

import org.jspecify.annotations.NullMarked;
