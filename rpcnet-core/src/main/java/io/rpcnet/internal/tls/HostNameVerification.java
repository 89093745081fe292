package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Decides whether the certificate of a server must match the host of an address that the
 * user has configured. By default it must, unless {@code peer-identities} name the
 * certificate instead.
 * <p>
 * An address from gossip or a registry is never verified, because certificates do not
 * contain such changing addresses.
 *
 * @param configured the value of {@link #KEY}, or null if it is not set
 * @param hasIdentities whether {@code peer-identities} restrict the servers
 */
public record HostNameVerification(@Nullable Boolean configured, boolean hasIdentities) {

	public static final String KEY = "rpcnet.client.ssl.verify-host-names";

	/** The subject of the CA of development mode, also in stored certificates. */
	public static final String DEVELOPMENT_CA = "CN=RpcNet development authority";

	/** Return the rule of connections that use the client's TLS configuration. */
	public static HostNameVerification of(RpcClientProperties.Ssl ssl) {
		return new HostNameVerification(ssl.verifyHostNames(), !ssl.peerIdentities().isEmpty());
	}

	/** Return the same rule where the client's properties are not a bean. */
	public static HostNameVerification of(Environment environment) {
		return new HostNameVerification(environment.getProperty(KEY, Boolean.class),
				!BoundProperties.list("rpcnet.client.ssl.peer-identities", environment).isEmpty());
	}

	/** Return the rule of a contract with these {@code peer-identities}. */
	public HostNameVerification ofContract(List<String> identities) {
		return new HostNameVerification(this.configured, this.hasIdentities || !identities.isEmpty());
	}

	public boolean isEnabled() {
		return (this.configured != null) ? this.configured : !this.hasIdentities;
	}

	/**
	 * Return whether only the CA of development mode is trusted. It has signed a single
	 * certificate, which all machines share, so that one matches every host.
	 */
	static boolean isDevelopment(X509Certificate... trusted) {
		return trusted.length > 0
				&& Stream.of(trusted).allMatch((ca) -> ca.getSubjectX500Principal().getName().equals(DEVELOPMENT_CA));
	}

}
