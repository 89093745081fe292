/**
 * Turns the values of a method into payloads. Open {@link PayloadCodecs} first, then
 * {@link MethodCodecs}. {@link JacksonMappers} is the entry to all Jackson code.
 */
@NullMarked
package io.rpcnet.internal.codec;

import org.jspecify.annotations.NullMarked;
