/**
 * The budget for the heap that payloads and their decoded values take.
 */
@NullMarked
package io.rpcnet.internal.memory;

import org.jspecify.annotations.NullMarked;
