package io.rpcnet.docs.moving;

import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.stereotype.Controller;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.docs.moving.Shipping.Parcel;
import io.rpcnet.docs.moving.Shipping.Quote;
import io.rpcnet.docs.moving.Shipping.Stop;

@Controller
@MessageMapping("shop.Shipping")
class ShippingController {

	@MessageMapping("quote")
	Mono<Quote> quote(Parcel parcel) {
		return Mono.just(new Quote(parcel.grams() / 10, parcel.country().equals("DE") ? 1 : 5));
	}

	@MessageMapping("stops")
	Flux<Stop> stops(Parcel parcel) {
		return Flux.just(new Stop("Hamburg"), new Stop(parcel.country()));
	}

}
