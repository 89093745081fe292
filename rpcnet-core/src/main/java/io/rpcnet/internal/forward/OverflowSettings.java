package io.rpcnet.internal.forward;

import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Which calls may leave the region, and where to.
 *
 * @param contracts selects the contracts, by name
 * @param regions the other regions, in the order in which they are asked
 */
public record OverflowSettings(Predicate<String> contracts, List<Region> regions) {

	/**
	 * Another region.
	 *
	 * @param name its name
	 * @param directors the addresses of its directors, or of a load balancer in front of
	 * them, as host:port
	 * @param key the prefix of its properties, for messages
	 * @param bundle the SSL bundle for connections to it, or null for that of the client
	 */
	public record Region(String name, List<String> directors, String key, @Nullable String bundle) {

	}

}
