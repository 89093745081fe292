package io.rpcnet.subscription;

/**
 * An item of {@link OrderEvents}.
 *
 * @param position its position in the stream, starting at 1
 * @param order its content
 */
record OrderEvent(long position, String order) {
}
