package io.rpcnet.behaviour;

import java.util.Arrays;
import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

/**
 * A contract whose stream mixes the items that bypass rsocket-java with those that do
 * not: small and large ones, from the event loop and from other threads.
 */
@RpcContract(name = "behaviour.Pieces")
interface Pieces {

	/** Emit pieces until the call is cancelled, and then finish it in the ledger. */
	Flux<byte[]> endless(String id);

	Flux<byte[]> echo(Flux<byte[]> pieces);

	Flux<byte[]> echoAfterArgument(String id, Flux<byte[]> pieces);

	Flux<byte[]> ofSizes(List<Integer> sizes);

	Mono<byte[]> same(byte[] piece);

	Flux<Integer> range(int start, int count);

	/** Return the item that has this index. */
	static byte[] piece(int index) {
		int[] sizes = { 1024, 1, 4096, 4097, 1024, 20_000, 100 };
		byte[] piece = new byte[(index % 50 == 10) ? 300_000 : sizes[index % sizes.length]];
		Arrays.fill(piece, (byte) index);
		return piece;
	}

	@RpcContract(name = "behaviour.Pieces")
	interface Swapped {

		Flux<Integer> range(int count, int start);

	}

	@RpcService
	class Service implements Pieces {

		private final Ledger ledger;

		Service(Ledger ledger) {
			this.ledger = ledger;
		}

		@Override
		public Flux<Integer> range(int start, int count) {
			return Flux.range(start, count);
		}

		@Override
		public Flux<byte[]> endless(String id) {
			return Flux.range(0, Integer.MAX_VALUE)
				.concatMap((index) -> Mono.just(index)
					.subscribeOn((index % 20 == 19) ? Schedulers.parallel() : Schedulers.immediate()))
				.map(Pieces::piece)
				.doOnCancel(() -> this.ledger.finished(id));
		}

		@Override
		public Flux<byte[]> echo(Flux<byte[]> pieces) {
			return pieces;
		}

		@Override
		public Flux<byte[]> echoAfterArgument(String id, Flux<byte[]> pieces) {
			return pieces;
		}

		@Override
		public Flux<byte[]> ofSizes(List<Integer> sizes) {
			return Flux.fromIterable(sizes).map(byte[]::new);
		}

		@Override
		public Mono<byte[]> same(byte[] piece) {
			return Mono.just(piece);
		}

	}

}
