/**
 * Reads and checks what is configured. Open {@link KnownSettings} first.
 */
@NullMarked
package io.rpcnet.internal.settings;

import org.jspecify.annotations.NullMarked;
