package io.rpcnet.internal.codec;

import java.lang.reflect.Type;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.ResolvableType;


import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a value that arrives as another one is reported at startup.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChangedValuesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Labeled      | such as A, are not read back
			SameLabel    | are not read back
			Numbered     | such as A, are not read back
			WithOrdinal  | written as an ordinal
			""")
	void typeThatChangesItsValuesIsReportedAtStartup(String name, String warning, CapturedOutput output)
			throws Exception {
		check(Class.forName(getClass().getName() + "$" + name));
		assertThat(output).containsOnlyOnce(warning);
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, WithCreator.class, WithDefault.class, WithCodedDefault.class })
	void typeThatKeepsItsValuesIsNotReported(Class<?> type, CapturedOutput output) {
		check(type);
		assertThat(output).doesNotContain(type.getName());
	}

	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static void check(Class<?> type) {
		JacksonPayloadCodec cbor = Format.cbor();
		cbor.value(generic(Holder.class, type));
		cbor.prepare();
	}

	record Holder<T>(T value) {
	}

	record WithOrdinal(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Plain value) {
	}

	enum Plain {

		A

	}

	@JsonFormat(shape = JsonFormat.Shape.NUMBER)
	enum Numbered {

		A

	}

	enum WithDefault {

		@JsonEnumDefaultValue
		A

	}

	enum WithCodedDefault {

		@JsonEnumDefaultValue
		OTHER;

		@JsonValue
		String code() {
			return "A";
		}

	}

	enum WithCreator {

		A;

		@JsonCreator
		static WithCreator of(String text) {
			return "A".equals(text) ? A : null;
		}

	}

	enum Labeled {

		A;

		@JsonCreator
		static Labeled of(String text) {
			return valueOf(text);
		}

		@Override
		public String toString() {
			return "Active";
		}

	}

	enum SameLabel {

		A, B;

		@Override
		public String toString() {
			return "Same";
		}

	}

}
