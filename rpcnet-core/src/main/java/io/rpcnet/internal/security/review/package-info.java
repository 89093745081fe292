/**
 * Checks and applies the security configuration after a refresh.
 */
@NullMarked
package io.rpcnet.internal.security.review;

import org.jspecify.annotations.NullMarked;
