/**
 * Configures and extends Jackson, so that a value arrives as it was sent. Open
 * {@link JacksonMappers} first, then {@link PayloadModule}.
 */
@NullMarked
package io.rpcnet.internal.codec.jackson;

import org.jspecify.annotations.NullMarked;
