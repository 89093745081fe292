package io.rpcnet.cluster;

/**
 * A node has disappeared without leaving: it has not answered for seconds, or another
 * process has taken its address.
 *
 * @param node the node, as last known
 * @since 0.1.0
 */
public record NodeFailed(Node node) implements ClusterEvent {

}
