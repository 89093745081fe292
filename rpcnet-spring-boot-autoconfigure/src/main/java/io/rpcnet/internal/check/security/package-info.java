/**
 * Finds the access rules and identities that protect less than they seem to. Open
 * {@link AccessReport} first.
 */
@NullMarked
package io.rpcnet.internal.check.security;

import org.jspecify.annotations.NullMarked;
