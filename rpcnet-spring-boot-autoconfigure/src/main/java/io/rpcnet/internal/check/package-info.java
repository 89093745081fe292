/**
 * Runs the checks that inspect an application at startup, which are in the subpackages.
 * Open {@link StartupCheck} first.
 */
@NullMarked
package io.rpcnet.internal.check;

import org.jspecify.annotations.NullMarked;
