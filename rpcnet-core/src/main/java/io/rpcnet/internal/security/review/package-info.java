/**
 * Checks the security configuration as a whole, at startup and after a refresh.
 */
@NullMarked
package io.rpcnet.internal.security.review;

import org.jspecify.annotations.NullMarked;
