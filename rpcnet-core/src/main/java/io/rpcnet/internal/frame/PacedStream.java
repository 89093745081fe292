package io.rpcnet.internal.frame;

/**
 * A stream that waits until its connection can send more items.
 */
interface PacedStream {

	/**
	 * Request some items from the producer, on the event loop. Must not block.
	 * @return about how many bytes the frames of these items will take
	 */
	long requestItems();

}
