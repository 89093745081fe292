/**
 * Configuration properties of the access log.
 */
@NullMarked
package io.rpcnet.observability;

import org.jspecify.annotations.NullMarked;
