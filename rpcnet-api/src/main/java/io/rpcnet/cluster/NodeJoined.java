package io.rpcnet.cluster;

/**
 * A node has joined the cluster, or has returned after it failed.
 *
 * @param node the node
 * @since 0.1.0
 */
public record NodeJoined(Node node) implements ClusterEvent {

}
