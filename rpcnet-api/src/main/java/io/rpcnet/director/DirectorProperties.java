package io.rpcnet.director;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of a director.
 *
 * @param forward Names of contracts whose calls this node forwards to other members of
 * the cluster. '*' stands for any characters. Contracts that this node exports itself are
 * not forwarded.
 * @param overflow Names of forwarded contracts whose calls go to another region while no
 * worker of this one takes them. '*' stands for any characters.
 * @param regions Other regions, in the order in which they are asked.
 * @param attach Names of contracts that workers outside of the cluster may serve, by the
 * name in their certificate. '*' stands for any characters. Whoever serves a contract
 * sees the data of its callers.
 * @param withholdTokens Whether to verify the tokens of calls to attached workers on this
 * node, and send only the caller's name and permissions. If not set, tokens are relayed
 * and a warning is logged. Calls to built-in contracts never carry a token to attached
 * workers.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.director")
public record DirectorProperties(@DefaultValue List<String> forward, @DefaultValue List<String> overflow,
		@DefaultValue List<Region> regions, @DefaultValue Map<String, List<String>> attach,
		@Nullable Boolean withholdTokens) {

	/**
	 * Create the settings, copying the lists.
	 */
	@ConstructorBinding
	public DirectorProperties {
		forward = List.copyOf(forward);
		overflow = List.copyOf(overflow);
		regions = List.copyOf(regions);
		attach = Map.copyOf(attach);
	}

	/**
	 * Create the settings of a director that relays tokens to attached workers.
	 * @param forward as above
	 * @param overflow as above
	 * @param regions as above
	 * @param attach as above
	 */
	public DirectorProperties(List<String> forward, List<String> overflow, List<Region> regions,
			Map<String, List<String>> attach) {
		this(forward, overflow, regions, attach, null);
	}

	/**
	 * Create the settings of a director that takes no attached workers.
	 * @param forward as above
	 * @param overflow as above
	 * @param regions as above
	 */
	public DirectorProperties(List<String> forward, List<String> overflow, List<Region> regions) {
		this(forward, overflow, regions, Map.of());
	}

	/**
	 * Create the settings of a director whose calls stay in its region.
	 * @param forward as above
	 */
	public DirectorProperties(List<String> forward) {
		this(forward, List.of(), List.of());
	}

	/**
	 * Another region, which is a cluster with directors of its own.
	 *
	 * @param name Name of the region in logs and meters.
	 * @param directors Addresses of its directors, or of a balancer before them, as
	 * host:port.
	 * @param ssl TLS of connections to them.
	 */
	public record Region(@Nullable String name, @DefaultValue List<String> directors, @DefaultValue Ssl ssl) {

	}

	/**
	 * TLS of connections to another region.
	 *
	 * @param bundle Name of the SSL bundle with this node's certificate and the trusted
	 * authority. Defaults to that of 'rpcnet.client.ssl'.
	 */
	public record Ssl(@Nullable String bundle) {

	}

}
