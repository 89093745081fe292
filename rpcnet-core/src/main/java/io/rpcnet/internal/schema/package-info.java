/**
 * Describes contracts with JSON Schema, for the catalog and the contract check. Open
 * {@link ContractSchemas} first.
 * <p>
 * The Javadoc of {@code io.rpcnet.service} describes the fields and keywords.
 */
@NullMarked
package io.rpcnet.internal.schema;

import org.jspecify.annotations.NullMarked;
