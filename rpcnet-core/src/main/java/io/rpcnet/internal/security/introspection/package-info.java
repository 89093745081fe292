/**
 * Verifies opaque tokens by introspection, and protects their issuer from floods. Open
 * {@link IntrospectingVerifier} first.
 */
@NullMarked
package io.rpcnet.internal.security.introspection;

import org.jspecify.annotations.NullMarked;
