package io.rpcnet.director;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for a director, bound to {@code rpcnet.director}.
 *
 * @param forward Contracts whose calls this director forwards, with '*' as a wildcard.
 * Built-in contracts and those that the director exports are not forwarded. Requires the
 * 'director' role.
 * @param overflow Forwarded contracts whose calls fail over to 'rpcnet.director.regions'
 * when no local worker can accept them, with '*' as a wildcard.
 * @param regions Regions that calls can fail over to, in order. Each entry has a unique
 * 'name', 'directors' (their 'host:port' addresses, or their load balancer's) and
 * 'ssl.bundle', which defaults to 'rpcnet.client.ssl.bundle'.
 * @param attach Contracts that attached workers may export, as a map from certificate
 * identity to contract names, with '*' as a wildcard. Such a worker can read the data
 * that its callers send.
 * @param withholdTokens Whether attached workers receive only the caller's verified name
 * and permissions instead of the token. Defaults to true, but a director with 'attach'
 * that cannot verify tokens fails to start until this is set. Calls to built-in contracts
 * never carry a token to an attached worker.
 * @param contracts Director properties by name of a forwarded contract. Each entry
 * supports 'peer-identities': DNS names or SPIFFE IDs, one of which a worker's
 * certificate must match. Case, dashes and dots in names are ignored.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.director")
public record DirectorProperties(@DefaultValue List<String> forward, @DefaultValue List<String> overflow,
		@DefaultValue List<Region> regions, @DefaultValue Map<String, List<String>> attach,
		@Nullable Boolean withholdTokens, @DefaultValue Map<String, Contract> contracts) {

	/**
	 * Create an instance, copying the lists.
	 */
	public DirectorProperties {
		forward = List.copyOf(forward);
		overflow = List.copyOf(overflow);
		regions = List.copyOf(regions);
		attach = Map.copyOf(attach);
		contracts = Map.copyOf(contracts);
	}

	/**
	 * Director properties for one contract.
	 *
	 * @param peerIdentities DNS names or SPIFFE IDs, one of which must be in the
	 * certificate of a worker that serves this contract. In a name, '*' matches one label
	 * or path segment. By default, any worker that exports the contract is called.
	 */
	public record Contract(@DefaultValue List<String> peerIdentities) {

	}

	/**
	 * Another region, which is a separate cluster with its own directors.
	 *
	 * @param name Unique name of the region in logs and metrics. May contain letters,
	 * digits, dots, underscores and dashes.
	 * @param directors Addresses of the region's directors, or of a load balancer in
	 * front of them, as a list of 'host:port'.
	 * @param ssl TLS configuration for connections to the region's directors.
	 */
	public record Region(@Nullable String name, @DefaultValue List<String> directors, @DefaultValue Ssl ssl) {

	}

	/**
	 * TLS configuration for connections to another region.
	 *
	 * @param bundle Name of the SSL bundle that contains this node's certificate and the
	 * trusted certificate authority (CA). Defaults to 'rpcnet.client.ssl.bundle'.
	 */
	public record Ssl(@Nullable String bundle) {

	}

}
