package io.rpcnet.internal.codec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.internal.codec.RandomObjects.Place;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that objects of all kinds of classes arrive whole, or that the log names what
 * they lose. The classes and objects are random, but the same in each run.
 */
@ExtendWith(OutputCaptureExtension.class)
class WholeContentTests {

	private static final int CLASSES_PER_KIND = 8;

	private static final int OBJECTS_PER_CLASS = 5;

	private final Random random = new Random(40);

	@Test
	void whatIsSentArrivesWholeOrTheLogNamesWhatIsLost(@TempDir Path folder, CapturedOutput output) throws IOException {
		List<Class<?>> classes = RandomClasses.make(this.random, CLASSES_PER_KIND, folder);
		JacksonPayloadCodec cbor = Format.cbor();
		classes.forEach(cbor::value);
		cbor.prepare();
		RandomObjects objects = new RandomObjects(this.random, classes, true);
		assertThat(classes.stream().flatMap((type) -> losses(type, objects, output)).distinct()).isEmpty();
	}

	private static Stream<String> losses(Class<?> type, RandomObjects objects, CapturedOutput output) {
		return IntStream.range(0, OBJECTS_PER_CLASS)
			.mapToObj((index) -> objects.make(type))
			.flatMap((sent) -> Stream.of(Format.values()).map((format) -> loss(format, type, sent, output)))
			.filter(Objects::nonNull);
	}

	private static @Nullable String loss(Format format, Class<?> type, Object sent, CapturedOutput output) {
		try {
			Place lost = RandomObjects.difference(sent, format.roundTrip(type, sent), new Place(type, ""));
			return (lost == null || isNamed(lost, output)) ? null : format + " loses " + lost;
		}
		catch (RuntimeException ex) {
			return format + " refuses " + type + ": " + ex.getMessage();
		}
	}

	private static boolean isNamed(Place lost, CapturedOutput output) {
		return output.toString()
			.lines()
			.anyMatch((line) -> line.contains("WARN") && line.contains(lost.type().getName())
					&& (lost.field().isEmpty() || line.contains("'" + lost.field() + "'")));
	}

}
