package org.springframework.shop;

import org.junit.jupiter.api.Test;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ErrorProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a contract in a package of a framework.
 */
class ContractPackageTests {

	@Test
	void annotatedContractAndItsErrorsCount() {
		assertThat(Contract.exportedBy(StockService.class)).extracting(Contract::name).containsExactly("shop.Stock");
		assertThat(ErrorProperty.of(SoldOutException.class)).extracting(ErrorProperty::name).containsExactly("left");
	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		int count();

	}

	abstract static class StockService implements Stock {

	}

	@RpcError(type = "shop/sold-out")
	static class SoldOutException extends RuntimeException {

		int getLeft() {
			return 0;
		}

	}

}
