package io.rpcnet.test;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.RpcException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the contract check agrees with real calls. Random types are changed, callers
 * of the old version send values to a service of the new version and receive values from
 * it, and the check must fail exactly where a call fails or changes a value.
 * <p>
 * {@code -Dchanges.seeds=50} tries more changes.
 */
@Tag("slow")
class RandomChangeTests {

	private static final int CHANGES = 150;

	private final List<Object> clients = new ArrayList<>();

	private Field serviceValue;

	private Class<?> before;

	private Class<?> after;

	static IntStream seeds() {
		return IntStream.rangeClosed(1, Integer.getInteger("changes.seeds", 1));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void checkFailsExactlyWhereCallsFailOrChangeAValue(int seed, @TempDir Path directory) throws Exception {
		Random random = new Random(seed);
		List<TypeChange> changes = Stream.generate(() -> TypeChange.random(random)).limit(CHANGES).toList();
		try (URLClassLoader loader = ChangedContract.compile(changes, directory)) {
			this.before = loader.loadClass("Before$Api");
			this.after = loader.loadClass("After$Api");
			Class<?> service = loader.loadClass("After$Service");
			this.serviceValue = service.getField("value");
			ContractComparison.Result verdict = Descriptions.compare(
					Descriptions.of(this.before, loader.loadClass("Before$Service")),
					Descriptions.of(this.after, service));
			application(loader).withUserConfiguration(loader.loadClass("Before$Clients"))
				.withBean(service)
				.run((context) -> {
					for (String format : List.of("Cbor", "Json")) {
						this.clients.add(context.getBean(loader.loadClass("Before$" + format)));
					}
					assertAgreement(changes, verdict);
				});
		}
	}

	private static ApplicationContextRunner application(ClassLoader loader) {
		return new ApplicationContextRunner().withClassLoader(loader)
			.withPropertyValues("rpcnet.client.contracts.json.data-mime-type=application/json")
			.withInitializer((context) -> new RpcTestContextCustomizer().customizeContext(context, null))
			.withUserConfiguration(Application.class);
	}

	private void assertAgreement(List<TypeChange> changes, ContractComparison.Result verdict) {
		List<String> disagreements = new ArrayList<>();
		int broken = 0;
		for (int i = 0; i < changes.size(); i++) {
			for (String method : List.of("send" + i, "get" + i)) {
				Optional<String> loss = method.startsWith("send") ? lossOfRequest(method, changes.get(i))
						: lossOfResponse(method, changes.get(i));
				List<String> breaking = about(method, verdict.breaking());
				boolean excused = changes.get(i).warningSuffices() && !about(method, verdict.warnings()).isEmpty();
				if (loss.isPresent() ? breaking.isEmpty() && !excused : !breaking.isEmpty()) {
					disagreements.add("%s, %s: %s, but the check found %s".formatted(method, changes.get(i),
							loss.orElse("all values arrive"), breaking));
				}
				broken += loss.isPresent() ? 1 : 0;
			}
		}
		assertThat(disagreements).isEmpty();
		assertThat(broken).as("both outcomes are common").isBetween(CHANGES / 2, 3 * CHANGES / 2);
	}

	private static List<String> about(String method, List<String> sentences) {
		return sentences.stream().filter((sentence) -> sentence.contains("'" + method + "'")).toList();
	}

	private Optional<String> lossOfRequest(String name, TypeChange change) {
		Method method = method(this.before, name);
		// The old service has rejected the other values
		Samples samples = new Samples((value) -> Descriptions.VALIDATOR.validate(value).isEmpty());
		return loss(samples.of(ResolvableType.forMethodParameter(method, 0)), Direction.REQUEST,
				change.after().isUntyped(), (client, value) -> {
					ReflectionUtils.invokeMethod(method, client, new Object[] { value });
					return ReflectionUtils.getField(this.serviceValue, null);
				});
	}

	private Optional<String> lossOfResponse(String name, TypeChange change) {
		Method method = method(this.before, name);
		Samples samples = new Samples((value) -> true);
		return loss(samples.of(ResolvableType.forMethodReturnType(method(this.after, name))), Direction.RESPONSE,
				change.before().isUntyped(), (client, value) -> {
					ReflectionUtils.setField(this.serviceValue, null, value);
					return ReflectionUtils.invokeMethod(method, client);
				});
	}

	/**
	 * Return the first value that does not arrive unchanged in one of the formats.
	 * @param untyped whether the reader declares {@code Object}, and so must only not
	 * fail
	 */
	private Optional<String> loss(List<Object> values, Direction direction, boolean untyped,
			BiFunction<Object, Object, Object> call) {
		for (Object value : values) {
			for (Object client : this.clients) {
				try {
					Object received = call.apply(client, value);
					if (!untyped && !Transfers.isUnchanged(value, received, direction)) {
						return Optional.of("%s arrives as %s".formatted(value, received));
					}
				}
				catch (RpcException ex) {
					return Optional.of("%s fails with %s".formatted(value, ex.getMessage()));
				}
			}
		}
		return Optional.empty();
	}

	private static Method method(Class<?> contract, String name) {
		return ClassUtils.getMethod(contract, name, (Class<?>[]) null);
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
