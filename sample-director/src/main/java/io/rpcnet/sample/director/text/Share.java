package io.rpcnet.sample.director.text;

/**
 * The part of a document that one worker has counted.
 *
 * @param chunks the number of chunks
 * @param bytes the total size of those chunks
 */
public record Share(long chunks, long bytes) {

	Share plus(Share other) {
		return new Share(this.chunks + other.chunks, this.bytes + other.bytes);
	}

}
