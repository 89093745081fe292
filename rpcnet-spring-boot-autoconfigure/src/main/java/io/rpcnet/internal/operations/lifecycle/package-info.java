/**
 * Announces the readiness of a node, and drains it. Start with {@link CoordinatedDrain}.
 */
@NullMarked
package io.rpcnet.internal.operations.lifecycle;

import org.jspecify.annotations.NullMarked;
