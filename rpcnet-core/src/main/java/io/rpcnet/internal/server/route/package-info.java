/**
 * Binds the methods of services to routes, each with its validation, limits and interrupt
 * policy. Open {@link RouteTable} first, then {@link ServiceMethod}.
 */
@NullMarked
package io.rpcnet.internal.server.route;

import org.jspecify.annotations.NullMarked;
