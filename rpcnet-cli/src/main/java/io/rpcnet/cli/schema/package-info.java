/**
 * The types of a contract, read from the JSON Schemas in a node's catalog: validates
 * values, describes types and creates examples. Open {@link io.rpcnet.cli.schema.Schema}
 * first.
 * <p>
 * Schemas come from the network, so they may be cyclic, huge or wrong.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.schema;

import org.jspecify.annotations.NullMarked;
