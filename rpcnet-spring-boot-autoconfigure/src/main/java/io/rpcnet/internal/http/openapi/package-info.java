/**
 * Creates the OpenAPI document of the offered contracts. Start with
 * {@link io.rpcnet.internal.http.openapi.OpenApiDocuments}.
 */
@NullMarked
package io.rpcnet.internal.http.openapi;

import org.jspecify.annotations.NullMarked;
