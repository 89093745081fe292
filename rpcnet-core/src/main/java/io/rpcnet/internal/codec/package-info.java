/**
 * Turns the values of a method into payloads. Open {@link PayloadCodecs} first, then
 * {@link MethodCodecs}.
 */
@NullMarked
package io.rpcnet.internal.codec;

import org.jspecify.annotations.NullMarked;
