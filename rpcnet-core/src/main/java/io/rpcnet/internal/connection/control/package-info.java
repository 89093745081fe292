/**
 * The messages that concern a whole connection: keepalives, attachment, and the notices
 * of drain, readiness and directors. Start with {@link ControlFrames}.
 */
@NullMarked
package io.rpcnet.internal.connection.control;

import org.jspecify.annotations.NullMarked;
