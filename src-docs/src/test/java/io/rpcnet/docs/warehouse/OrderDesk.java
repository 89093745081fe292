package io.rpcnet.docs.warehouse;

import java.util.stream.Stream;

import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

import io.rpcnet.client.RpcClient;
import io.rpcnet.docs.shop.Orders;
import io.rpcnet.docs.shop.Orders.Order;

/**
 * The guide's examples of a caller that reads and sends streams.
 */
// tag::read[]
@Component
class OrderDesk {

	private final Orders orders;

	OrderDesk(@RpcClient Orders orders) {
		this.orders = orders;
	}

	Flux<Order> largeOrders(String customer) { // for reactive code
		return this.orders.latest(customer, 1000).filter((order) -> order.quantity() > 10);
	}

	int piecesOrdered(String customer) { // for blocking code
		try (Stream<Order> latest = this.orders.latest(customer, 1000).toStream(8)) {
			return latest.mapToInt(Order::quantity).sum();
		}
	}

	// end::read[]
	// tag::place[]
	Flux<String> placeAll(Flux<Order> incoming) {
		return this.orders.place(incoming).map((receipt) -> receipt.number() + ": " + receipt.orderId());
	}
	// end::place[]
	// tag::read[]

}
// end::read[]
