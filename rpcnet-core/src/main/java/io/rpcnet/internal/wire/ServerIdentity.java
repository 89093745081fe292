package io.rpcnet.internal.wire;

import java.util.List;

import javax.security.auth.x500.X500Principal;

import org.jspecify.annotations.Nullable;

/**
 * The process that a connection has reached. Any server can repeat the instance of
 * another, so the names in its certificate are part of its identity. The key is not,
 * because two connections may be opened before and after a rotation.
 *
 * @param instance the instance that the server has announced
 * @param subject the subject of its certificate, or null without TLS
 * @param names the alternative names in its certificate
 */
public record ServerIdentity(ServerInstance instance, @Nullable X500Principal subject, List<String> names) {

}
