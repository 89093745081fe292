package shop.stock;

import java.security.Principal;
import java.util.HashMap;
import java.util.Map;

import shop.contracts.OutOfStockException;
import shop.contracts.Stock;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;

@RpcService
@RequiresPermission("stock:reserve")
class StockService implements Stock {

	private final Map<String, Integer> shelves = new HashMap<>(Map.of("tea", 10));

	@Override
	public synchronized Reservation reserve(String article, int pieces, Principal caller) {
		int available = this.shelves.getOrDefault(article, 0);
		if (available < pieces) {
			throw new OutOfStockException(article, available);
		}
		this.shelves.put(article, available - pieces);
		return new Reservation(article, available - pieces, caller.getName());
	}

}
