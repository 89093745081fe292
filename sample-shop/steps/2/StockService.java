package shop.stock;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;

import shop.contracts.OutOfStockException;
import shop.contracts.Stock;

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
		try {
			Thread.sleep(3_000);
		}
		catch (InterruptedException ex) {
			throw new CancellationException();
		}
	}

}
