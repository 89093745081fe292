package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;

/**
 * Calls its own service through a typed client. ReleasedModuleIT compiles this file against
 * the last release, so it can use only what that release has.
 */
@SpringBootApplication
@ImportRpcClients(types = ShopApplication.Prices.class)
public class ShopApplication {

	@RpcClient
	private Prices prices;

	public static void main(String[] arguments) {
		try (ConfigurableApplicationContext context = SpringApplication.run(ShopApplication.class, arguments)) {
			System.out.println(context.getBean(ShopApplication.class).prices.of("tea") + " from "
					+ RpcService.class.getModule());
		}
	}

	@RpcContract(name = "shop.Prices")
	public interface Prices {

		Price of(String item);

	}

	public record Price(String item, int cents) {
	}

	@RpcService
	public static class PriceService implements Prices {

		@Override
		public Price of(String item) {
			return new Price(item, 250);
		}

	}

}
