package io.rpcnet.internal.codec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.RandomObjects.Place;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that objects of all kinds of classes arrive whole, or that the log names what
 * they lose. The classes and objects are random, but the same in each run.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WholeContentTests {

	private static final int CLASSES_PER_KIND = 7;

	private static final int OBJECTS_PER_CLASS = 5;

	private static final List<String> ZONES = List.of("Europe/Berlin", "UTC", "America/Los_Angeles", "Asia/Kolkata");

	private static final CborPayloadCodec FAST = CborPayloadCodec.of(ApplicationJackson.none());

	private final Random random = new Random(40);

	@Test
	void whatIsSentArrivesWholeOrTheLogNamesWhatIsLost(@TempDir Path folder, CapturedOutput output) throws IOException {
		List<Class<?>> classes = RandomClasses.make(this.random, CLASSES_PER_KIND, folder);
		JacksonPayloadCodec cbor = Format.cbor();
		classes.forEach(cbor::value);
		cbor.prepare();
		assertThat(classes.stream().flatMap((type) -> losses(type, classes, output)).distinct()).isEmpty();
	}

	private Stream<String> losses(Class<?> type, List<Class<?>> classes, CapturedOutput output) {
		ValueCodec fast = FAST.value(type);
		ValueCodec jackson = FAST.jackson().get().ownValue(type);
		ValueCodec json = Format.JSON.value(type);
		List<Route> routes = List.of(new Route("CBOR to Jackson", fast, jackson, true),
				new Route("CBOR from Jackson", jackson, fast, true), new Route("JSON", json, json, false));
		return this.random.longs(OBJECTS_PER_CLASS).boxed().flatMap((seed) -> {
			Function<Boolean, Object> object = (comparators) -> new RandomObjects(new Random(seed), classes, true)
				.withComparators(comparators)
				.make(type);
			return routes.stream().map((route) -> loss(route, type, object, output));
		}).filter(Objects::nonNull);
	}

	// The receiver must get the object that it would have created in its own time zone
	private @Nullable String loss(Route route, Class<?> type, Function<Boolean, Object> object, CapturedOutput output) {
		int sender = this.random.nextInt(ZONES.size());
		try {
			ByteBuf sent = TimeZones.in(ZONES.get(sender), () -> route.sender().encode(object.apply(true)));
			Place lost = TimeZones.in(ZONES.get((sender + 1) % ZONES.size()), () -> {
				Object expected = object.apply(route.keepsComparatorOrder());
				// Some getters create their list when it is first written
				route.sender().encode(expected);
				return RandomObjects.difference(expected, route.receiver().decode(sent), new Place(type, ""));
			});
			return (lost == null || isNamed(lost, output)) ? null : route.name() + " loses " + lost;
		}
		catch (RuntimeException ex) {
			return route.name() + " refuses " + type + ": " + ex.getMessage();
		}
	}

	private static boolean isNamed(Place lost, CapturedOutput output) {
		return output.toString()
			.lines()
			// That warning is about JSON, for which the natural order is expected
			.filter((line) -> !line.contains("only CBOR"))
			.anyMatch((line) -> line.contains("WARN") && line.contains(lost.type().getName())
					&& (lost.field().isEmpty() || line.contains("'" + lost.field() + "'")));
	}

	private record Route(String name, ValueCodec sender, ValueCodec receiver, boolean keepsComparatorOrder) {

	}

}
