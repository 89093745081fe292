package shop.stock;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import shop.contracts.OutOfStockException;
import shop.contracts.Stock;
import shop.contracts.Stock.Reservation;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest(properties = "rpcnet.warnings.fail=true")
@AutoConfigureRpcTest
@ImportRpcClients(types = Stock.class)
@WithRpcCaller(name = "ada", permissions = "stock:reserve")
class StockServiceTests {

	@RpcClient
	private Stock stock;

	@Test
	void reservesWhatIsInStock() {
		assertThat(reserve("tea", 2)).isEqualTo(new Reservation("tea", 8, "ada"));
	}

	@Test
	void rejectsWhatIsNotInStock() {
		assertThatExceptionOfType(OutOfStockException.class).isThrownBy(() -> reserve("milk", 1));
	}

	@Test
	@WithRpcCaller(name = "bob")
	void rejectsCallerWithoutPermission() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> reserve("tea", 1))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	private Reservation reserve(String article, int pieces) {
		return this.stock.reserve(article, pieces, null);
	}

}
