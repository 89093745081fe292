package io.rpcnet.security;

import org.springframework.boot.autoconfigure.AutoConfiguration;

import io.rpcnet.internal.condition.ConditionalOnRpcServer;

/**
 * Configures nothing. Some applications exclude this class when they intend to exclude
 * the Spring Boot class of the same name. Their access rules must still be enforced, so
 * {@link AccessRulesAutoConfiguration} creates them.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnRpcServer
public final class SecurityAutoConfiguration {

}
