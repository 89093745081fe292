package shop.orders;

import shop.contracts.Orders;
import shop.contracts.OutOfStockException;
import shop.contracts.Stock;
import shop.contracts.Stock.Reservation;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;

@RpcService
@RequiresPermission("orders:place")
class OrderService implements Orders {

	private final Stock stock;

	OrderService(@RpcClient Stock stock) {
		this.stock = stock;
	}

	@Override
	public String place(String article, int pieces) {
		try {
			Reservation reservation = this.stock.reserve(article, pieces, null);
			return "Ordered for %s. %d left.".formatted(reservation.customer(), reservation.left());
		}
		catch (OutOfStockException ex) {
			return "You can order at most %d.".formatted(ex.getLeft());
		}
	}

}
