package io.rpcnet.cluster;

import java.time.Duration;

/**
 * This node sees a majority of the expected nodes again, after {@link PartitionBegan}.
 * Published to the application context.
 *
 * @param duration the time since this node lost sight of them
 * @since 0.1.0
 */
public record PartitionEnded(Duration duration) {

}
