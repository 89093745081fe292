package io.rpcnet.docs.moving;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcService;

@RpcService
class ShippingService implements Shipping {

	@Override
	public Mono<Quote> quote(Parcel parcel) {
		return Mono.just(new Quote(parcel.grams() / 10, parcel.country().equals("DE") ? 1 : 5));
	}

	@Override
	public Flux<Stop> stops(Parcel parcel) {
		return Flux.just(new Stop("Hamburg"), new Stop(parcel.country()));
	}

}
