package io.rpcnet.internal.cluster;

import java.util.List;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;

/**
 * Reads the properties of a node that is attached to directors.
 */
public final class AttachedSettingsReader {

	public static final String KEY = "rpcnet.node.attach-to";

	private AttachedSettingsReader() {
	}

	/**
	 * Reject properties that contradict each other.
	 * @throws FailureAnalyzedException if this node is also to be a member, or no worker
	 */
	public static void check(Environment environment) {
		if (!BoundProperties.list("rpcnet.cluster.seeds", environment).isEmpty()) {
			throw new FailureAnalyzedException("'%s' and 'rpcnet.cluster.seeds' are both set.".formatted(KEY),
					"Remove one of them: a node is either attached to directors "
							+ "or a member of their cluster, not both.");
		}
		String role = environment.getProperty("rpcnet.node.role");
		PropertyChecks.require(role == null || role.equalsIgnoreCase("worker"), "rpcnet.node.role", role,
				"It must be 'worker', because '%s' is set.".formatted(KEY));
	}

	/**
	 * Return the addresses of the directors.
	 * @throws InvalidConfigurationPropertyValueException if one is malformed
	 */
	public static List<HostAndPort> directors(NodeProperties node) {
		return HostAndPort.parseAll(KEY, node.attachTo(),
				"Expected the host:port of a director, or of a load balancer in front of several directors.");
	}

	/**
	 * Return the TLS context of the connections to directors, which is that of clients.
	 */
	public static TlsContext tls(Environment environment, TlsContexts contexts) {
		return contexts.getForClient("The attached worker", "rpcnet.client.ssl",
				environment.getProperty("rpcnet.client.ssl.bundle"),
				BoundProperties.list("rpcnet.client.ssl.peer-identities", environment));
	}

}
