/**
 * Development mode: certificates that are created on this machine, so that an application
 * can use TLS without an authority.
 */
@NullMarked
package io.rpcnet.dev;

import org.jspecify.annotations.NullMarked;
