package shop.orders;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import shop.contracts.Orders;
import shop.contracts.OutOfStockException;
import shop.contracts.Stock;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

@SpringBootTest(properties = "rpcnet.warnings.fail=true")
@AutoConfigureRpcTest
@ImportRpcClients(types = Orders.class)
@WithRpcCaller(name = "ada", permissions = "orders:place")
class OrderServiceTests {

	@RpcClient
	private Orders orders;

	@MockitoBean
	private Stock stock;

	@Test
	void offersWhatIsLeft() {
		given(this.stock.reserve("tea", 5, null)).willThrow(new OutOfStockException("tea", 3));
		assertThat(this.orders.place("tea", 5)).isEqualTo("You can order at most 3.");
	}

}
