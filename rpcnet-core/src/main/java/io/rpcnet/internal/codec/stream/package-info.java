/**
 * Limits and corrections for Jackson's parsers and generators, below data binding.
 */
@NullMarked
package io.rpcnet.internal.codec.stream;

import org.jspecify.annotations.NullMarked;
