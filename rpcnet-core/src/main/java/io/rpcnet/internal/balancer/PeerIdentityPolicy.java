package io.rpcnet.internal.balancer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.tls.PeerIdentities;

/**
 * Decides which nodes may serve each contract, by the {@code peer-identities} of the
 * contract. Warns if a contract without them has more than one owner. Thread-safe.
 */
public final class PeerIdentityPolicy {

	/** The parent key of the contracts that typed clients call. */
	public static final String CONTRACTS = "rpcnet.client.contracts";

	private static final Logger logger = LoggerFactory.getLogger(PeerIdentityPolicy.class);

	/** By the letters of the contract's name. A node must satisfy each of the list. */
	private final Map<String, List<PeerIdentities>> identities;

	private final String property;

	/** The application's own contracts that it calls, by the letters of their names. */
	private final Set<String> called = ConcurrentHashMap.newKeySet();

	private final WarningThrottle rejections = new WarningThrottle(logger);

	private final WarningThrottle mistakes = new WarningThrottle(logger);

	/** The contracts about which a warning was logged. */
	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Create the rules.
	 * @param identities the identities, by the letters of the contract's name
	 * @param property the parent key of the contracts that messages advise
	 */
	public PeerIdentityPolicy(Map<String, List<PeerIdentities>> identities, String property) {
		this.identities = Map.copyOf(identities);
		this.property = property;
	}

	/** Return the rule of a contract, or null if any node may serve it. */
	@Nullable Rule rule(String contract) {
		if (this.identities.isEmpty()) {
			return null;
		}
		RelaxedName name = RelaxedName.of(contract);
		List<PeerIdentities> required = this.identities.get(name.letters());
		if (required != null) {
			return new Rule(required);
		}
		// A director cannot check the name at startup if it forwards by wildcard
		this.identities.forEach((letters, similar) -> {
			if (name.isMistypedAs(letters)) {
				this.mistakes.warn("Any node may serve the contract {}: {}", "'" + contract + "'",
						"'%s' has a similar name. Correct it if that is a typing mistake"
							.formatted(similar.get(0).key()));
			}
		});
		return null;
	}

	/**
	 * Check that the certificate of a connection may serve a contract.
	 * @param label the label of the connected node
	 * @throws ExcludedNodeException if it may not
	 */
	public void check(String contract, String label, ClientConnection connection) {
		Rule rule = rule(contract);
		String mismatch = (rule != null) ? rule.mismatch(connection.serverNames()) : null;
		if (mismatch != null) {
			throw new ExcludedNodeException("Node '%s' may not serve '%s': %s.".formatted(label, contract, mismatch));
		}
	}

	/** Return whether a certificate may not serve a contract. Logs nothing. */
	boolean excludes(String contract, List<String> names) {
		List<PeerIdentities> required = this.identities.get(RelaxedName.of(contract).letters());
		return required != null && new Rule(required).mismatch(names) != null;
	}

	/** Record that the application calls a contract, or will call it. */
	public void addCalled(String contract) {
		if (!Contract.isBuiltIn(contract) && !contract.equals(LoadBalancingSelector.NO_CONTRACT)) {
			this.called.add(RelaxedName.of(contract).letters());
		}
	}

	/**
	 * Return whether the application calls contracts of its own, and a certificate may
	 * serve none of them. Such a node gets no token, not even with a built-in contract.
	 */
	boolean excludesFromAll(List<String> names) {
		return !this.identities.isEmpty() && !this.called.isEmpty()
				&& this.called.stream()
					.map(this.identities::get)
					.allMatch((required) -> required != null && new Rule(required).mismatch(names) != null);
	}

	/** Report a node that exports a contract, but may not serve it. */
	void rejected(String contract, String reason) {
		this.rejections.warn("Not calling {} on {}", "'" + contract + "'", reason);
	}

	/** Warn once if the nodes of a contract without a rule are different applications. */
	void checkOwners(String contract, List<NodeConnection> nodes) {
		if (nodes.size() < 2 || Contract.isBuiltIn(contract) || this.reported.contains(contract)) {
			return;
		}
		Set<String> applications = nodes.stream()
			.map((connection) -> connection.node().application())
			.filter(Objects::nonNull)
			.collect(Collectors.toCollection(TreeSet::new));
		if (applications.size() > 1 && this.reported.add(contract)) {
			logger.warn("The applications {} all export the contract '{}'. If they are different "
					+ "services, rename one with @RpcContract(name = …). To choose the nodes that may serve it, "
					+ "set '{}.peer-identities'", Printable.text(applications), Printable.text(contract),
					Printable.text(ConfigurableNames.key(this.property, contract)));
		}
	}

	/**
	 * The certificates that may serve one contract.
	 *
	 * @param required the lists of names, each of which a certificate must match
	 */
	record Rule(List<PeerIdentities> required) {

		/** Return why a certificate may not serve the contract, or null if it may. */
		@Nullable String mismatch(List<String> names) {
			for (PeerIdentities identities : this.required) {
				String mismatch = identities.mismatch(names);
				if (mismatch != null) {
					return mismatch;
				}
			}
			return null;
		}

		/**
		 * Return why a node may not serve the contract. Null if it may, or if it has not
		 * been connected yet.
		 */
		@Nullable String rejection(NodeConnection node) {
			List<String> names = node.serverNames();
			String mismatch = (names != null) ? mismatch(names) : null;
			return (mismatch != null) ? Printable.text(node.node().label()) + ": " + mismatch : null;
		}

	}

}
