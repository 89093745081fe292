package io.rpcnet.internal.balancer.node;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests for what a node tells of its methods, which may be anything. */
class NodeCatalogTests {

	private static Set<NodeMethod> read(String json) {
		return NodeCatalog.read(json.getBytes(StandardCharsets.UTF_8));
	}

	@Test
	void methodsAreFoundBesideSchemasInAnyOrder() {
		assertThat(read("""
				{"forwarded": ["a.B"], "contracts": [{"methods": [{"request": {"name": "x", "methods": [{"name": "y"}]},
				"name": "place"}, {"name": "cancel"}], "version": 2, "name": "shop.Orders"}]}"""))
			.containsExactlyInAnyOrder(NodeMethod.any("shop.Orders"), new NodeMethod("shop.Orders.place", 2),
					new NodeMethod("shop.Orders.place", 0), new NodeMethod("shop.Orders.cancel", 2),
					new NodeMethod("shop.Orders.cancel", 0));
	}

	@Test
	void tooManyMethodsAreRejected() {
		String methods = IntStream.rangeClosed(0, 20_000)
			.mapToObj("{\"name\":\"m%d\"}"::formatted)
			.collect(Collectors.joining(","));
		String contract = "{\"name\":\"a.B\",\"methods\":[%s]}";
		assertThatIllegalStateException()
			.isThrownBy(() -> read("{\"contracts\":[" + contract.formatted(methods) + "]}"));
		String contracts = IntStream.rangeClosed(0, 20_000)
			.mapToObj((n) -> "{\"name\":\"a.C%d\",\"version\":1,\"methods\":[{\"name\":\"m\"}]}".formatted(n))
			.collect(Collectors.joining(","));
		assertThatIllegalStateException().isThrownBy(() -> read("{\"contracts\":[" + contracts + "]}"));
	}

	@Test
	void nameThatNobodyCanCallIsNotKept() {
		assertThat(
				read("{\"contracts\":[{\"name\":\"%s\",\"methods\":[{\"name\":\"m\"}]}]}".formatted("x".repeat(300))))
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"contracts\":[{\"version\":\"x\"}]}", "{\"contracts\":[{\"name\":\"a\"",
			"{\"contracts\":[" })
	void brokenResponsesAreRejected(String json) {
		assertThatExceptionOfType(JacksonException.class).isThrownBy(() -> read(json));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "[]", "{}", "null", "{\"contracts\":null}", "{\"contracts\":[1]}" })
	void otherResponsesNameNoMethod(String json) {
		assertThat(read(json)).isEmpty();
	}

}
