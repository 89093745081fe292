/**
 * The components that auto-configurations of several packages share. Start with
 * {@link ClientRuntime}.
 */
@NullMarked
package io.rpcnet.internal.wiring;

import org.jspecify.annotations.NullMarked;
