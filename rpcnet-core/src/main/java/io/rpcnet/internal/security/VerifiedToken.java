package io.rpcnet.internal.security;

import java.util.Set;

import org.springframework.security.core.Authentication;

/**
 * The caller of a verified token.
 *
 * @param authentication the Spring Security view of the caller
 * @param permissions the names of its permissions
 */
public record VerifiedToken(Authentication authentication, Set<String> permissions) {

}
