/**
 * Calls to services as JSON over HTTP.
 */
@NullMarked
package io.rpcnet.http;

import org.jspecify.annotations.NullMarked;
