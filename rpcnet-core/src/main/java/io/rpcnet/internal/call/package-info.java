/**
 * Holds what both sides of a call share: deadlines, results, cancellation. Keeps
 * exceptions of the application within its call. Open {@link CallMono} first.
 */
@NullMarked
package io.rpcnet.internal.call;

import org.jspecify.annotations.NullMarked;
