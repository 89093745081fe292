/**
 * Carries the context of a call between threads and nodes.
 */
@NullMarked
package io.rpcnet.internal.context;

import org.jspecify.annotations.NullMarked;
