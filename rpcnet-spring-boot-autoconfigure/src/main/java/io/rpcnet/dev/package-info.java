/**
 * Auto-configuration of development mode.
 */
@NullMarked
package io.rpcnet.dev;

import org.jspecify.annotations.NullMarked;
