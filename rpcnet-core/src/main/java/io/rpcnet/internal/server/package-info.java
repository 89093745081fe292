/**
 * Answers calls with the methods of services. Open {@link RouteTable} first, then
 * {@link ServerCall}.
 */
@NullMarked
package io.rpcnet.internal.server;

import org.jspecify.annotations.NullMarked;
