package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests what a controller reports if it implements the interface of its HTTP clients.
 * What is declared but not expected is harmless.
 */
@ExtendWith(OutputCaptureExtension.class)
class SharedInterfaceTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	@Test
	void argumentsThatHttpWouldNotPassAreReported(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(BankController.class));
		WarningItems.assertReported(output, """
				!Bank/transfer.names         receives 'from' as 'to', 'to' as 'from'. RPC passes
				!Bank/order.names            receives 'user' as 'order', 'order' as 'user'. RPC passes
				Bank/paths                   to store.file.. Restrict
				""");
	}

	@RpcContract(name = "Bank")
	public interface Bank {

		@PostExchange("/transfer")
		void transfer(@RequestParam String from, @RequestParam String to);

		@GetExchange("/users/{user}/orders/{order}")
		void order(@PathVariable("user") long first, @PathVariable("order") long second);

		@GetExchange("/search")
		void search(@RequestParam Map<String, String> filter, @RequestParam List<Long> ids, @RequestParam int[] codes);

		@PostExchange("/files/{owner}/{name}")
		void store(@PathVariable UUID owner, @PathVariable("name") String name, @RequestBody String content);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class BankController implements Bank {

		@Override
		public void transfer(String to, String from) {
		}

		@Override
		public void order(@PathVariable("order") long first, @PathVariable("user") long second) {
		}

		@Override
		public void search(Map<String, String> values, List<Long> ids, int[] codes) {
		}

		@Override
		public void store(UUID owner, String file, String text) {
		}

	}

}
