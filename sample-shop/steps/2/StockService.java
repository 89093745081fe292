package shop.stock;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;

import shop.contracts.OutOfStockException;
import shop.contracts.Stock;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcService;

@RpcService
class StockService implements Stock {

	private final Map<String, Integer> shelves = new HashMap<>(Map.of("tea", 10));

	@Override
	public synchronized Reservation reserve(String article, int pieces) {
		if (article.equals("coffee")) {
			imitateSlowQuery();
		}
		int available = this.shelves.getOrDefault(article, 0);
		if (available < pieces) {
			throw new OutOfStockException(article, available);
		}
		this.shelves.put(article, available - pieces);
		return new Reservation(article, available - pieces);
	}

	private void imitateSlowQuery() {
		while (!RpcContext.current().isCancelled()) {
			LockSupport.parkNanos(10_000_000);
		}
		throw new CancellationException();
	}

}
