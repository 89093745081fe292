package io.rpcnet.internal.codec;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.wire.ArgumentForm;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ArgumentsCodec}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ArgumentsCodecTests {

	private static final List<PayloadCodec> formats = PayloadCodecs.with(List.of());

	@ParameterizedTest
	@CsvSource({ "application/cbor, 0", "application/cbor, 1", "application/json, 0" })
	void listOfAnOlderCallerDoesNotBecomeNull(String format, int size) {
		List<String> words = Collections.nCopies(size, null);
		assertThat(read(format, words, ArgumentForm.UNKNOWN)).containsExactly(words, 0);
	}

	@Test
	void argumentsOfAnOlderCallerKeepTheirMeaning() {
		assertThat(read(PayloadCodecs.CBOR, Arrays.asList(null, 5), ArgumentForm.UNKNOWN)).containsExactly(null, 5);
		assertThat(read(PayloadCodecs.JSON, Collections.singletonList(null), ArgumentForm.UNKNOWN))
			.containsExactly(null, 0);
		assertThat(read(PayloadCodecs.JSON, List.of(), ArgumentForm.DESCRIBED)).containsExactly(null, 0);
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
	void olderCallerWithMoreParametersMayPassNullForTheList(String format) {
		assertThat(read(format, Arrays.asList(null, "5", "6"), ArgumentForm.UNKNOWN)).containsExactly(null, 5);
		assertThat(read(format, Arrays.asList(null, 5, true), ArgumentForm.UNKNOWN)).containsExactly(null, 5);
	}

	@Test
	void listThatIsTooShortForTheArgumentsKeepsItsValue() {
		for (List<?> list : List.of(List.of(), List.of(List.of()), List.of(List.of("a long word")))) {
			assertThat(read(Nested.class, PayloadCodecs.CBOR, list, ArgumentForm.UNKNOWN))
				.containsExactly(Optional.of(list), 0);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
	void absentPageableAndSortGetDefaults(String format) {
		for (List<?> sent : List.of(List.of(), Arrays.asList(null, null))) {
			assertThat(read(Paged.class, format, sent, ArgumentForm.ARRAY)).containsExactly(PageRequest.of(0, 20),
					Sort.unsorted());
		}
	}

	@ParameterizedTest
	@EnumSource
	void randomPayloadIsReadOrRejected(ArgumentForm form) {
		Random random = new Random(form.ordinal());
		for (MethodCodec codec : List.of(codec(Old.class, PayloadCodecs.CBOR), codec(New.class, PayloadCodecs.CBOR))) {
			for (int i = 0; i < 500; i++) {
				byte[] data = new byte[random.nextInt(10)];
				random.nextBytes(data);
				try {
					codec.arguments().decode(Unpooled.wrappedBuffer(data), form, new Object[2]);
				}
				catch (RpcException ex) {
					assertThat(ex.status()).as(Arrays.toString(data)).isEqualTo(RpcStatus.INVALID_ARGUMENT);
				}
			}
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Raw        | VALUE | sends an encoded value
			RawAndMore | VALUE | sends an encoded value
			Old        | BYTES | sends raw bytes
			New        | BYTES | sends raw bytes
			""")
	void rawBytesOnOneSideAreReportedOnce(String contract, ArgumentForm sent, String warning, CapturedOutput output)
			throws Exception {
		readTwice(contract, sent);
		assertThat(output).containsOnlyOnce(".find' " + warning);
	}

	@ParameterizedTest
	@CsvSource({ "Raw, BYTES", "Raw, UNKNOWN", "Raw, DESCRIBED", "RawAndMore, BYTES", "Old, VALUE" })
	void formThatMatchesTheTypeIsNotReported(String contract, ArgumentForm sent, CapturedOutput output)
			throws Exception {
		readTwice(contract, sent);
		assertThat(output).doesNotContain("A caller of");
	}

	private void readTwice(String contract, ArgumentForm sent) throws ClassNotFoundException {
		MethodCodec codec = codec(Class.forName(getClass().getName() + "$" + contract), PayloadCodecs.CBOR);
		for (int i = 0; i < 2; i++) {
			codec.arguments().decode(Format.CBOR.parse("[null]"), sent, new Object[2]);
		}
	}

	private static Object[] read(String format, List<?> payload, ArgumentForm form) {
		return read(New.class, format, payload, form);
	}

	private static Object[] read(Class<?> contract, String format, List<?> payload, ArgumentForm form) {
		Object[] arguments = new Object[2];
		ByteBuf sent = codec(Old.class, format).arguments().encode(new Object[] { payload });
		codec(contract, format).arguments().decode(sent, form, arguments);
		return arguments;
	}

	private static MethodCodec codec(Class<?> contract, String format) {
		return new MethodCodecs(Contract.of(contract).methods().get(0), formats).preferred(format);
	}

	interface Old {

		void find(List<Object> words);

	}

	interface New {

		void find(@Nullable List<String> words, int limit);

	}

	interface Raw {

		void find(byte[] image);

	}

	interface RawAndMore {

		void find(byte[] image, int limit);

	}

	interface Nested {

		void find(Optional<List<List<String>>> words, int limit);

	}

	interface Paged {

		void find(Pageable request, Sort sort);

	}

}
