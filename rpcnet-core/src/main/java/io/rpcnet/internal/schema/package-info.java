/**
 * Describes contracts with JSON Schema, for the catalog and the contract check. Open
 * {@link ContractSchemas} first.
 */
@NullMarked
package io.rpcnet.internal.schema;

import org.jspecify.annotations.NullMarked;
