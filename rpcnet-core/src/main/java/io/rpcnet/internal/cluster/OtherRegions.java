package io.rpcnet.internal.cluster;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.wire.InternalRequest;

/**
 * The other regions to which this node sends calls that no worker of its own region
 * takes. Thread-safe; no method blocks.
 */
public interface OtherRegions {

	/** No other region. */
	OtherRegions NONE = List::of;

	/**
	 * Return the regions in the order in which they are asked.
	 * @return an immutable list
	 */
	List<Region> all();

	/**
	 * Return whether calls to a contract may leave this region.
	 * @param contract the name of the contract
	 * @return whether the settings allow it
	 */
	default boolean mayTake(String contract) {
		return false;
	}

	/**
	 * Return the number of contracts that had a worker in this region, and whose calls
	 * leave it now.
	 * @return the number
	 */
	default int displaced() {
		return 0;
	}

	/**
	 * Return whether calls that no worker of this region takes go to another one.
	 * @return whether one is connected
	 */
	default boolean areConnected() {
		return all().stream().anyMatch(Region::connected);
	}

	/**
	 * Send a request to a director of each connected region, one after the other.
	 * @param request the request
	 * @return the responses in the order of the regions, followed by any failure
	 */
	default Flux<byte[]> query(InternalRequest request) {
		return Flux.empty();
	}

	/**
	 * The present state of another region.
	 *
	 * @param name its name
	 * @param connected whether calls can be sent to one of its directors
	 * @param inFlight the number of calls to its directors that have not ended
	 * @param obstacle why it is not connected, or null
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Region(String name, boolean connected, int inFlight, @Nullable String obstacle) {

	}

}
