/**
 * Auto-configuration of authentication and authorization.
 */
@NullMarked
package io.rpcnet.security;

import org.jspecify.annotations.NullMarked;
