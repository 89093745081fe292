package io.rpcnet.cluster;

/**
 * A node has announced that it leaves. It may still answer for a moment.
 *
 * @param node the node, as last known
 * @since 0.1.0
 */
public record NodeLeft(Node node) implements ClusterEvent {

}
