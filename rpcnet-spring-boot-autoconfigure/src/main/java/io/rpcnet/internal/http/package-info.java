/**
 * Turns HTTP requests into calls, and their results into responses. Start with
 * {@link io.rpcnet.internal.http.HttpGateway}.
 */
@NullMarked
package io.rpcnet.internal.http;

import org.jspecify.annotations.NullMarked;
