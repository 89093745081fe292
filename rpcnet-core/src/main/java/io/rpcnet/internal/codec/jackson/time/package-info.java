/**
 * Makes dates and times keep their precision and time zone. Start with
 * {@link LegacyTime}.
 */
@NullMarked
package io.rpcnet.internal.codec.jackson.time;

import org.jspecify.annotations.NullMarked;
