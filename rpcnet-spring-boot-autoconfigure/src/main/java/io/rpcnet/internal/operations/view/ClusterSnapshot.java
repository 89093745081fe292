package io.rpcnet.internal.operations.view;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterMembership;

/**
 * The members of a cluster at one time, as the endpoint shows them and as a file stores
 * them.
 *
 * @param version the version of this format, 1 so far
 * @param timestamp the time of the snapshot
 * @param namespace the name of the cluster
 * @param nodes the members
 * @param earlier the members that were seen during the last day: their gossip addresses,
 * with the time when each was last seen. Only in files
 */
public record ClusterSnapshot(int version, Instant timestamp, String namespace, List<Member> nodes,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Instant> earlier) {

	public static final int VERSION = 1;

	/**
	 * Take a snapshot.
	 * @param membership the membership, or null for an empty snapshot
	 * @param namespace the name of the cluster
	 * @param earlier the members that were seen earlier, as above
	 * @return the snapshot
	 */
	public static ClusterSnapshot of(@Nullable ClusterMembership membership, String namespace,
			Map<String, Instant> earlier) {
		List<Member> nodes = (membership != null) ? membership.nodes().all().stream().map(Member::of).toList()
				: List.of();
		return new ClusterSnapshot(VERSION, Instant.now().truncatedTo(ChronoUnit.MILLIS), namespace, nodes, earlier);
	}

}
