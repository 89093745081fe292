package io.rpcnet.internal.jwt;

import java.security.PublicKey;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The token issuer of development mode, on this machine. Its tokens are accepted when no
 * other issuer is set.
 *
 * @param name the name of the issuer in its tokens
 * @param key returns its public key, or null until it has issued a token
 * @param permissions the permissions of callers with a development certificate, which
 * need no token
 */
public record LocalIssuer(String name, Supplier<@Nullable PublicKey> key, List<String> permissions) {

}
