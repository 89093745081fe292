/**
 * Creates the OpenAPI document of the offered contracts. Start with
 * {@link io.rpcnet.internal.http.openapi.OpenApiDocuments}.
 * <p>
 * The Javadoc of {@code io.rpcnet.http} describes its names and limits.
 */
@NullMarked
package io.rpcnet.internal.http.openapi;

import org.jspecify.annotations.NullMarked;
