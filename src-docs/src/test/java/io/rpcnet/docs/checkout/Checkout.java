package io.rpcnet.docs.checkout;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.client.RpcClient;
import io.rpcnet.docs.stock.Stock;
import io.rpcnet.docs.stock.Stock.Shelf;
import io.rpcnet.docs.stock.StockV2;
import io.rpcnet.docs.stock.StockV2.Level;

@Component
class Checkout {

	private final Stock stock;

	private final StockV2 newStock;

	Checkout(@RpcClient(tags = "zone=eu-west-1a") Stock stock, StockV2 newStock) {
		this.stock = stock;
		this.newStock = newStock;
	}

	int count(String article) {
		return this.stock.count(article);
	}

	Optional<Shelf> shelfOf(String article) {
		return this.stock.shelfOf(article);
	}

	Mono<Integer> fill(Shelf shelf, Flux<String> articles) {
		return this.stock.fill(shelf, articles);
	}

	Mono<String> sell(String article, Stock.Payment payment) {
		return this.stock.sell(article, payment);
	}

	Mono<Level> level(String article) {
		return this.newStock.count(article);
	}

	@SuppressWarnings("try")
	// tag::deadline[]
	int countWithin(Duration time, String article) {
		try (RpcContext.Scope scope = RpcContext.ofDeadlineAfter(time).makeCurrent()) {
			return this.stock.count(article);
		}
	}

	// end::deadline[]
	@SuppressWarnings("try")
	// tag::detached[]
	int countEvenIfLate(String article) {
		try (RpcContext.Scope scope = RpcContext.capture().withoutInheritedDeadline().makeCurrent()) {
			return this.stock.count(article);
		}
	}

	// end::detached[]
	// tag::context[]
	Flux<Integer> watchFor(Duration time, String article) {
		return this.stock.watch(article, RpcContext.ofDeadlineAfter(time));
	}

	Mono<String> sellIn(String zone, String article, Stock.Payment payment) {
		RpcContext there = RpcContext.ofTags(Map.of("zone", zone));
		return this.stock.sell(article, payment).contextWrite(there::putInto);
	}

	// end::context[]
	// tag::affinity[]
	Mono<Level> levelFor(String customer, String article) {
		RpcContext own = RpcContext.builder().affinity(customer).build();
		return this.newStock.count(article).contextWrite(own::putInto);
	}

	// end::affinity[]
	// tag::failure[]
	Mono<String> reserve(String article, int pieces) {
		return Mono.fromFuture(() -> this.stock.reserve(article, pieces))
			.map((left) -> "reserved, %d left".formatted(left))
			.onErrorResume(RpcException.class, (ex) -> switch (ex.type()) {
				case "shop/awaiting-delivery" -> Mono.just("wait for " + ex.retryAfter());
				default -> Mono.error(ex);
			});
	}

	// end::failure[]

}
