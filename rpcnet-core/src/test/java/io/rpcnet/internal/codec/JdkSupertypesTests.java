package io.rpcnet.internal.codec;

import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.ClassUtils;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.lifecycle.WarningProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a value which is declared as an interface or an abstract class of the JDK
 * either arrives, or is reported at startup.
 */
class JdkSupertypesTests {

	/** The first instance of a type is its sample. */
	private static final List<Object> SAMPLES = List.of(7L, "u-7", new LinkedList<>(List.of("tea")),
			new TreeSet<>(Set.of("tea")), new ConcurrentSkipListMap<>(Map.of("tea", 2)), Map.entry("tea", 2),
			ZoneId.of("Europe/Berlin"), TimeZone.getTimeZone("Europe/Berlin"),
			new Calendar.Builder().setTimeZone(TimeZone.getTimeZone("UTC")).setInstant(7).build());

	private static final AtomicInteger contracts = new AtomicInteger();

	private final List<PayloadCodec> formats = PayloadCodecs.with(List.of());

	@ParameterizedTest
	@EnumSource
	void serializableArrives(Place place) throws Exception {
		ContractMethod method = generate(place, Serializable.class);
		assertArrives(method, place.wrap.apply("u-7"));
		assertArrives(method, place.wrap.apply(Long.MAX_VALUE));
		assertArrives(method, place.wrap.apply(new ArrayList<>(List.of("u-7", "u-8"))));
	}

	@Tag("slow")
	@ParameterizedTest
	@EnumSource
	void eachTypeArrivesOrIsReported(Place place) throws IOException {
		assertThat(types()).contains(Serializable.class, Comparable.class, Temporal.class, List.class)
			.allSatisfy((type) -> {
				if (startsClean(place, type)) {
					Object sample = SAMPLES.stream()
						.filter(type::isInstance)
						.findFirst()
						.orElseThrow(() -> new AssertionError("No sample"));
					assertArrives(generate(place, type), place.wrap.apply(sample));
				}
			});
	}

	private static List<Class<?>> types() throws IOException {
		Path module = Path.of(URI.create("jrt:/java.base"));
		try (Stream<Path> files = Files.walk(module)) {
			return files.map((file) -> module.relativize(file).toString())
				.filter((file) -> file.matches("java/(lang|io|util|time)/.*\\.class"))
				.<Class<?>>map(
						(file) -> ClassUtils.resolveClassName(file.replace(".class", "").replace('/', '.'), null))
				.filter((type) -> Modifier.isPublic(type.getModifiers()) && Modifier.isAbstract(type.getModifiers())
						&& !type.isEnum())
				.toList();
		}
	}

	private boolean startsClean(Place place, Class<?> type) throws IllegalAccessException {
		StartupWarnings warnings = new StartupWarnings(new WarningProperties(List.of(), true));
		try {
			ContractMethod method = generate(place, type);
			warnings.run(() -> new MethodCodecs(method, this.formats).check(method));
			warnings.verify();
			// The payload checks warn about untyped values
			return type != Serializable.class && type != Number.class;
		}
		catch (FailureAnalyzedException ex) {
			return false;
		}
	}

	private void assertArrives(ContractMethod method, Object value) {
		java.lang.reflect.Type type = method.values().get(0).type();
		for (Format format : Format.values()) {
			assertThat(format.roundTrip(type, value)).as("alone in %s", format).isEqualTo(value);
			ValueCodec arguments = format.array(type, int.class);
			assertThat((Object[]) arguments.decode(arguments.encode(new Object[] { value, 1 })))
				.as("with another argument in %s", format)
				.containsExactly(value, 1);
		}
	}

	/** Generate a contract such as {@code Generated1 extends Echo<List<Number>>}. */
	private static ContractMethod generate(Place place, Class<?> type) throws IllegalAccessException {
		String argument = (place.container != null) ? parameterized(place.container, type.descriptorString())
				: type.descriptorString();
		ClassWriter contract = new ClassWriter(0);
		contract.visit(Opcodes.V17, Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT,
				ClassUtils.addResourcePathToPackagePath(Echo.class, "Generated" + contracts.incrementAndGet()),
				Object.class.descriptorString() + parameterized(Echo.class, argument),
				Type.getInternalName(Object.class), new String[] { Type.getInternalName(Echo.class) });
		return Contract.of(MethodHandles.lookup().defineClass(contract.toByteArray())).methods().get(0);
	}

	private static String parameterized(Class<?> type, String argument) {
		return "L%s<%s>;".formatted(Type.getInternalName(type), argument);
	}

	enum Place {

		PAYLOAD(null, (value) -> value), LIST(List.class, List::of), OPTIONAL(Optional.class, Optional::of),
		RECORD(Box.class, Box::new);

		private final Class<?> container;

		private final UnaryOperator<Object> wrap;

		Place(Class<?> container, UnaryOperator<Object> wrap) {
			this.container = container;
			this.wrap = wrap;
		}

	}

	interface Echo<T> {

		T echo(T value, int other);

	}

	record Box<T>(T content) {
	}

}
