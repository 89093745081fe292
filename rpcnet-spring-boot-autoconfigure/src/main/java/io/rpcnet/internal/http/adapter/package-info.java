/**
 * Connects Spring MVC and Spring WebFlux to the
 * {@link io.rpcnet.internal.http.HttpGateway}.
 */
@NullMarked
package io.rpcnet.internal.http.adapter;

import org.jspecify.annotations.NullMarked;
