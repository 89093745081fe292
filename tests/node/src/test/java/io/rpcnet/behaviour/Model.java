package io.rpcnet.behaviour;

import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The interaction models.
 */
public enum Model {

	REQUEST_RESPONSE, ONE_WAY, STREAM, CHANNEL;

	public static final List<Model> OVER_HTTP = List.of(REQUEST_RESPONSE, ONE_WAY, STREAM);

	/**
	 * Make a call, which fails unless all of its response arrives in order.
	 * @param release completes when a channel may send its last item
	 */
	Mono<Void> call(Jobs jobs, String id, Mono<Void> release) {
		return switch (this) {
			case REQUEST_RESPONSE -> expect(jobs.request(id).flux(), id);
			case ONE_WAY -> jobs.oneWay(id);
			case STREAM -> expect(jobs.stream(id), id, "end");
			case CHANNEL -> expect(jobs.channel(Flux.just(id).concatWith(release.thenReturn("end"))), id, "end");
		};
	}

	private static Mono<Void> expect(Flux<String> response, String... expected) {
		return response.collectList().doOnNext((items) -> assertThat(items).containsExactly(expected)).then();
	}

}
