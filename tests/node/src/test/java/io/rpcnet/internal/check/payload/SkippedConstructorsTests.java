package io.rpcnet.internal.check.payload;

import java.util.List;
import java.util.Map;

import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.check.payload.ConstructorSamples.Blocklist;
import io.rpcnet.internal.check.payload.ConstructorSamples.Chosen;
import io.rpcnet.internal.check.payload.ConstructorSamples.Declined;
import io.rpcnet.internal.check.payload.ConstructorSamples.Draft;
import io.rpcnet.internal.check.payload.ConstructorSamples.Money;
import io.rpcnet.internal.check.payload.ConstructorSamples.Order;
import io.rpcnet.internal.check.payload.ConstructorSamples.Plain;
import io.rpcnet.internal.check.payload.ConstructorSamples.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link SkippedConstructors}.
 */
class SkippedConstructorsTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	@Test
	void exportedControllerFailsUntilAConstructorIsChosen() {
		assertThatRuntimeException().isThrownBy(() -> start(TillController.class))
			.withStackTraceContaining(finding(Money.class))
			.withStackTraceContaining("@JsonCreator");
	}

	@Test
	void contractUnderRpcFailsForEachNestedClassWhoseConstructorDoesMore() {
		assertThatRuntimeException()
			.isThrownBy(() -> start(BankService.class, "--rpcnet.http.contracts=Bank", "--rpcnet.http.anonymous=Bank"))
			.satisfies((ex) -> assertThat(Throwables.getStackTrace(ex))
				.contains(finding(Money.class), finding(Blocklist.class), finding(Draft.class))
				.doesNotContain(finding(Plain.class), finding(Chosen.class), finding(Declined.class),
						finding(Result.class)));
	}

	@Test
	void contractThatOnlyTypedClientsCallStarts() {
		assertThatNoException().isThrownBy(() -> start(BankService.class));
	}

	private void start(Class<?> service, String... properties) {
		this.nodes.start(service, (application) -> application.web(WebApplicationType.REACTIVE), properties);
	}

	private static String finding(Class<?> type) {
		return "skipped-constructor:" + type.getName();
	}

	@RpcContract(name = "Till")
	public interface Till {

		@PostMapping("/pay")
		void pay(@RequestBody Money money);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class TillController implements Till {

		@Override
		public void pay(Money money) {
		}

	}

	@RpcContract(name = "Bank")
	public interface Bank {

		Result send(Map<String, List<Order>> orders, Plain plain, Chosen chosen, Declined declined);

	}

	@RpcService
	@EnableAutoConfiguration
	static class BankService implements Bank {

		@Override
		public Result send(Map<String, List<Order>> orders, Plain plain, Chosen chosen, Declined declined) {
			return new Result(1);
		}

	}

}
