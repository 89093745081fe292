package shop.contracts;

import java.security.Principal;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

@RpcContract(name = "shop.Stock")
public interface Stock {

	@RpcMethod(timeout = "2s")
	Reservation reserve(String article, int pieces, Principal caller) throws OutOfStockException;

	record Reservation(String article, int left, String customer) {
	}

}
