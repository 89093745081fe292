/**
 * The types of a contract, read from the JSON Schemas in a node's catalog: validates
 * values, describes types and creates examples. Open
 * {@link io.rpcnet.internal.cli.schema.Schema} first.
 * <p>
 * Schemas come from the network, so they may be cyclic, huge or wrong.
 */
@NullMarked
package io.rpcnet.internal.cli.schema;

import org.jspecify.annotations.NullMarked;
