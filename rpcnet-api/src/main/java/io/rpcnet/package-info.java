/**
 * The types that applications use in their own code: annotations, the context of a call,
 * and its errors. Open {@link io.rpcnet.RpcService} first.
 */
@NullMarked
package io.rpcnet;

import org.jspecify.annotations.NullMarked;
