package io.rpcnet.data;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the warning about constraints in places that the validator ignores.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnsupportedConstraintsTests {

	private static final String ERROR = "[ignored-constraint:shop.Shelves]";

	/** An argument that violates the constraint, for each method that has one. */
	private static final Map<String, String> INVALID = Map.ofEntries(Map.entry("nested", "[[0]]"),
			Map.entry("onWildcard", "[0]"), Map.entry("wholeArray", "[]"), Map.entry("cascadedArray", "[{\"size\":0}]"),
			Map.entry("arrayAsElement", "[[]]"), Map.entry("inBound", "[[0]]"),
			Map.entry("cascadedBound", "[{\"size\":0}]"), Map.entry("repeated", "[0]"),
			Map.entry("alsoOnParameter", "[null]"), Map.entry("inArray", "[[0]]"), Map.entry("arrayElement", "[[0]]"),
			Map.entry("onArrayType", "[]"));

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s",
				"spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName());

	@Test
	void exactlyTheMethodsThatAcceptAnInvalidArgumentAreReported() {
		Shelves shelves = start("--rpcnet.warnings.ignore=ignored-constraint").getBean(RpcClientFactory.class)
			.create(Shelves.class);
		Set<String> accepting = new TreeSet<>();
		Stream.of(Shelves.class.getMethods())
			.filter((method) -> INVALID.containsKey(method.getName()) && acceptsInvalidArgument(shelves, method))
			.forEach((method) -> accepting.add(method.getName()));
		assertThat(accepting).hasSize(7);
		assertThatRuntimeException().isThrownBy(this::start)
			.havingRootCause()
			.withMessageContainingAll(ERROR, "Some constraints of the methods " + accepting);
	}

	@Test
	void whenValidationIsTurnedOffThenNothingIsReported(CapturedOutput output) {
		start("--rpcnet.server.handlers.validate-arguments=false");
		assertThat(output).doesNotContain(ERROR);
	}

	private ConfigurableApplicationContext start(String... arguments) {
		return this.nodes.start(Application.class, (builder) -> builder.sources(ShelfService.class), arguments);
	}

	private static boolean acceptsInvalidArgument(Shelves shelves, Method method) {
		JsonMapper json = JsonMapper.shared();
		Object argument = json.readValue(INVALID.get(method.getName()),
				json.constructType(method.getGenericParameterTypes()[0]));
		try {
			ReflectionUtils.makeAccessible(method);
			ReflectionUtils.invokeMethod(method, shelves, new Object[] { argument });
			return true;
		}
		catch (RpcException ex) {
			assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
			return false;
		}
	}

	@EnableAutoConfiguration
	static class Application {

	}

	record Shelf(@Min(1) int size) {
	}

	@RpcContract(name = "shop.Shelves")
	interface Shelves {

		void nested(List<List<@Min(1) Integer>> sizes);

		void onWildcard(List<@Min(1) ? extends Integer> sizes);

		void wholeArray(@NotEmpty int[][] sizes);

		void cascadedArray(@Valid Shelf[] shelves);

		void arrayAsElement(List<int @NotEmpty []> sizes);

		void otherAnnotation(List<? extends @Nullable Shelf> shelves);

		void inBound(List<? extends List<@Min(1) Integer>> sizes);

		void cascadedBound(List<? extends @Valid Shelf> shelves);

		void repeated(List<? extends @Min(1) @Min(2) Integer> sizes);

		void alsoOnParameter(@NotNull List<? extends @NotNull Shelf> shelves);

		void inArray(List<@Min(1) Integer>[] sizes);

		void arrayElement(List<@Min(1) Integer[]> sizes);

		void onArrayType(int @NotEmpty [] sizes);

	}

	@RpcService
	static class ShelfService implements Shelves {

		@Override
		public void nested(List<List<Integer>> sizes) {
		}

		@Override
		public void onWildcard(List<? extends Integer> sizes) {
		}

		@Override
		public void wholeArray(int[][] sizes) {
		}

		@Override
		public void cascadedArray(Shelf[] shelves) {
		}

		@Override
		public void arrayAsElement(List<int[]> sizes) {
		}

		@Override
		public void otherAnnotation(List<? extends Shelf> shelves) {
		}

		@Override
		public void inBound(List<? extends List<Integer>> sizes) {
		}

		@Override
		public void cascadedBound(List<? extends Shelf> shelves) {
		}

		@Override
		public void repeated(List<? extends Integer> sizes) {
		}

		@Override
		public void alsoOnParameter(List<? extends Shelf> shelves) {
		}

		@Override
		public void inArray(List<Integer>[] sizes) {
		}

		@Override
		public void arrayElement(List<Integer[]> sizes) {
		}

		@Override
		public void onArrayType(int[] sizes) {
		}

	}

}
