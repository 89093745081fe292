/**
 * Responds to HTTP requests whose handler has let an {@code RpcException} pass.
 */
@NullMarked
package io.rpcnet.internal.web;

import org.jspecify.annotations.NullMarked;
