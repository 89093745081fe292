package io.rpcnet.internal.cluster.metadata;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;

/**
 * Collects the metadata that this node publishes in addition to its configuration
 * properties.
 */
public final class NodeMetadata {

	private final Set<NodeContract> contracts = new LinkedHashSet<>();

	private final Map<String, String> entries;

	private @Nullable String rpcAddress;

	private @Nullable String webAddress;

	/**
	 * Create the metadata of a node.
	 * @param entries the node's existing entries
	 */
	public NodeMetadata(Map<String, String> entries) {
		this.entries = new LinkedHashMap<>(entries);
	}

	/**
	 * Set the RPC address of this node.
	 * @param rpcAddress the address, as host:port
	 * @return this
	 */
	public NodeMetadata rpcAddress(String rpcAddress) {
		Assert.hasText(rpcAddress, "'rpcAddress' must not be empty");
		this.rpcAddress = rpcAddress;
		return this;
	}

	/**
	 * Add a contract that this node exports.
	 * @param name the contract's name
	 * @param version the contract's version, starting at 1
	 * @return this
	 */
	public NodeMetadata contract(String name, int version) {
		Assert.hasText(name, "'name' must not be empty");
		Assert.isTrue(version > 0, "'version' must be positive");
		this.contracts.add(new NodeContract(name, version));
		return this;
	}

	/**
	 * Set an entry, which is application data that RpcNet does not interpret.
	 * @param name the name, preferably with the application's name as a prefix
	 * @param value any string, which replaces an existing value
	 * @return this
	 */
	public NodeMetadata entry(String name, String value) {
		Assert.hasText(name, "'name' must not be empty");
		Assert.notNull(value, "'value' must not be null");
		this.entries.put(name, value);
		return this;
	}

	/**
	 * Set the address of the application's web server.
	 * @param webAddress the address, as http://host:port
	 * @return this
	 */
	public NodeMetadata webAddress(String webAddress) {
		Assert.hasText(webAddress, "'webAddress' must not be empty");
		this.webAddress = webAddress;
		return this;
	}

	/**
	 * Return the entries that are set.
	 * @return the values by name
	 */
	public Map<String, String> entries() {
		return this.entries;
	}

	/**
	 * Add this metadata to the description of a node.
	 * @param node the description
	 * @return the description
	 */
	public Node.Builder addTo(Node.Builder node) {
		return node.rpcAddress(this.rpcAddress)
			.contracts(List.copyOf(this.contracts))
			.webAddress(this.webAddress)
			.entries(this.entries);
	}

}
