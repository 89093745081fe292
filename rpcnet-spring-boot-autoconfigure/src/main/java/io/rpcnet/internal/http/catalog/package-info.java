/**
 * Describes the contracts that a node offers over HTTP, local and forwarded ones, and
 * finds the method of a request. Start with
 * {@link io.rpcnet.internal.http.catalog.OfferedContracts}.
 */
@NullMarked
package io.rpcnet.internal.http.catalog;

import org.jspecify.annotations.NullMarked;
