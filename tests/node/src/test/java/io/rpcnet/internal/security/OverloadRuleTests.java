package io.rpcnet.internal.security;

import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.security.RawCaller;
import io.rpcnet.security.TestIssuer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the overloads of a method whose rule is in the properties.
 */
class OverloadRuleTests {

	private static final String TEXTS = "rpcnet.security.contracts[Texts].";

	private static final List<String> METHODS = List.of("send", "sendMany", "sendAnnotated", "sendConfigured");

	@AutoClose
	private final TestIssuer issuer = new TestIssuer();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties(TEXTS + "methods.send.permissions=send", TEXTS + "methods.sendConfigured.permissions=own");

	@Test
	void overloadWithoutItsOwnRuleNeedsThatOfTheMethodAndThatOfTheContract() {
		ConfigurableApplicationContext node = start(TEXTS + "permissions=staff");
		assertThat(callable(node, "staff")).isEmpty();
		assertThat(callable(node, "send")).containsExactly("send");
		assertThat(callable(node, "send", "staff")).containsExactly("send", "sendMany");
		assertThat(callable(node, "own")).containsExactly("sendAnnotated", "sendConfigured");
	}

	@Test
	void openDefaultRuleDoesNotApplyToTheOverload() {
		ConfigurableApplicationContext node = start("rpcnet.security.default-rule=permit");
		assertThat(callable(node)).isEmpty();
		assertThat(callable(node, "send")).containsExactly("send", "sendMany");
	}

	@Test
	void overloadThatTheDefaultRuleDeniesStaysClosed() {
		assertThat(callable(start("rpcnet.security.default-rule=deny"), "send")).containsExactly("send");
	}

	private ConfigurableApplicationContext start(String property) {
		return this.nodes.properties(property).start(TextService.class, this.issuer.settings());
	}

	private List<String> callable(ConfigurableApplicationContext node, String... permissions) {
		try (RawCaller caller = RawCaller.connect(node, this.issuer.token(permissions))) {
			return METHODS.stream().filter((method) -> isCallable(caller, method)).toList();
		}
	}

	private static boolean isCallable(RawCaller caller, String method) {
		String result = caller.call("Texts." + method, null, "1");
		assertThat(result).isIn("true", "PERMISSION_DENIED");
		return result.equals("true");
	}

	@RpcContract(name = "Texts")
	interface Texts {

		boolean send(int phone);

		@RpcMethod(name = "sendMany")
		boolean send(long group);

		@RpcMethod(name = "sendAnnotated")
		@RequiresPermission("own")
		boolean send(short extension);

		@RpcMethod(name = "sendConfigured")
		boolean send(double position);

	}

	@RpcService
	@EnableAutoConfiguration
	static class TextService implements Texts {

		@Override
		public boolean send(int phone) {
			return true;
		}

		@Override
		public boolean send(long group) {
			return true;
		}

		@Override
		public boolean send(short extension) {
			return true;
		}

		@Override
		public boolean send(double position) {
			return true;
		}

	}

}
