/**
 * The tokens that calls of this application carry.
 */
@NullMarked
package io.rpcnet.token;

import org.jspecify.annotations.NullMarked;
