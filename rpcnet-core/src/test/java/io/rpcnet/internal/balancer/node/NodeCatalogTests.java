package io.rpcnet.internal.balancer.node;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;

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
	void largestCatalogIsRead() {
		String methods = IntStream.range(0, 9999)
			.mapToObj("{\"name\":\"m%d\",\"interaction\":\"request-response\"}"::formatted)
			.collect(Collectors.joining(","));
		assertThat(read("{\"contracts\":[{\"name\":\"a.B\",\"version\":1,\"methods\":[" + methods + "]}]}"))
			.hasSize(19_999);
	}

	@Test
	void parsingStopsBeforeTinyEntriesFillTheHeap() {
		assertThatExceptionOfType(StreamConstraintsException.class)
			.isThrownBy(() -> read("{\"contracts\":[" + "{},".repeat(300_000) + "{}]}"));
	}

	@Test
	void catalogCanBeReadInANativeImage() {
		RuntimeHints hints = new RuntimeHints();
		new NodeCatalog.Hints().registerHints(hints, null);
		assertThat(hints).matches(RuntimeHintsPredicates.reflection().onType(NodeCatalog.MethodEntry.class));
	}

	@Test
	void nameThatNobodyCanCallIsNotKept() {
		assertThat(
				read("{\"contracts\":[{\"name\":\"%s\",\"methods\":[{\"name\":\"m\"}]}]}".formatted("x".repeat(300))))
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"contracts\":[{\"version\":\"x\"}]}", "{\"contracts\":[{\"name\":\"a\"",
			"{\"contracts\":[", "", "[]", "{\"contracts\":[1]}", "{\"contracts\":[null]}" })
	void brokenResponsesAreRejected(String json) {
		assertThatExceptionOfType(JacksonException.class).isThrownBy(() -> read(json));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"contracts\":null}" })
	void otherResponsesNameNoMethod(String json) {
		assertThat(read(json)).isEmpty();
	}

}
