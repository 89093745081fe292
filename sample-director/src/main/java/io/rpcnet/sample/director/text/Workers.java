package io.rpcnet.sample.director.text;

import java.util.List;

import reactor.core.publisher.Mono;

/**
 * The workers that count the chunks of one {@link Analysis}.
 */
public interface Workers {

	/**
	 * Return the labels of the known workers, sorted.
	 */
	List<String> labels();

	/**
	 * Count the words of a chunk on any worker. An error fails the analysis.
	 */
	Mono<ChunkCounts> count(byte[] chunk);

	/**
	 * Return the number of retries so far.
	 */
	long retries();

}
