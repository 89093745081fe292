package io.rpcnet.sample.director;

import java.util.List;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.sample.director.text.Progress;

/**
 * Analyses documents of any size on all workers.
 */
@RpcContract(name = "text.Analyzer")
public interface Analyzer {

	/**
	 * Count the words of a document.
	 * @param document its text in UTF-8, in pieces of any size
	 * @return how far the analysis is, several times a second; the last one has the
	 * result
	 */
	Flux<Progress> analyze(Flux<byte[]> document);

	/**
	 * Return the workers that a director knows.
	 * @param context chooses the director by its tags; null asks any
	 * @return the director and its workers
	 */
	Mono<Team> workers(@Nullable RpcContext context);

	/**
	 * A director and the workers that it would call.
	 *
	 * @param director the label of the director
	 * @param workers the labels of the workers
	 */
	record Team(String director, List<String> workers) {
	}

}
