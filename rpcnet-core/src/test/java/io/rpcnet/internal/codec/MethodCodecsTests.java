package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.wire.ArgumentForm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MethodCodecs} and {@link MethodCodec}.
 */
class MethodCodecsTests {

	@Test
	void methodIsCalledInTheFormatsThatCanRepresentIt() {
		MethodCodecs values = codecs("values");
		assertThat(values.mimeTypes()).containsExactly("application/cbor", "application/json");
		assertThat(values.find("application/json").mimeType()).isEqualTo("application/json");
		assertThat(values.find("application/protobuf")).isNull();
		assertThat(values.preferred("application/json").mimeType()).isEqualTo("application/json");
		assertThat(values.preferred("application/protobuf").mimeType()).isEqualTo("application/cbor");
	}

	@Test
	void messagesAreCalledInProtobufOnly() {
		MethodCodecs messages = codecs("messages");
		assertThat(messages.mimeTypes()).containsExactly("application/protobuf");
		assertThat(messages.find("application/cbor")).isNull();
		assertThat(messages.preferred("application/cbor").mimeType()).isEqualTo("application/protobuf");
	}

	@Test
	void rawMethodIsCalledInAnyFormat() {
		for (String method : List.of("raw", "rawChannel", "nothing")) {
			assertThat(codecs(method).find("application/octet-stream").isFormatless()).isTrue();
			assertThat(codecs(method).mimeTypes()).contains("application/cbor", "application/json",
					"application/protobuf");
		}
	}

	@Test
	void rawBytesBesideOtherValuesNeedAFormat() {
		for (String method : List.of("rawInArray", "rawBeforeStream", "half")) {
			assertThat(codecs(method).find("application/octet-stream")).isNull();
			assertThat(codecs(method).find("application/cbor").isFormatless()).isFalse();
		}
	}

	@Test
	void mixtureThatNoFormatCanCarryIsRejectedWithTheReasonOfEach() {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> codecs("mixture"))
			.satisfies((ex) -> {
				assertThat(ex.analysis().getDescription().lines()).hasSize(3)
					.satisfies((lines) -> assertThat(lines.get(0)).contains("mixture(", "'Sample.mixture'"))
					.satisfies((lines) -> assertThat(lines.get(1))
						.startsWith("application/cbor, application/json: com.google.protobuf.Timestamp"))
					.satisfies(
							(lines) -> assertThat(lines.get(2)).startsWith("application/protobuf: java.lang.String"));
				assertThat(ex.analysis().getAction()).contains("PayloadCodec");
			});
	}

	@Test
	void argumentThatIsABufferStaysTheCallersButItemAndResultDoNot() {
		MethodCodec codec = codecs("raw").preferred("application/cbor");
		ByteBuf given = Unpooled.buffer().writeByte(1);
		codec.arguments().encode(new Object[] { given }).release();
		assertThat(given.refCnt()).isEqualTo(1);
		codec.result().encode(given).release();
		assertThat(given.refCnt()).isZero();
		ByteBuf item = Unpooled.buffer().writeByte(1);
		assertThat(codecs("rawChannel").preferred("application/cbor").item().encode(item)).isSameAs(item);
	}

	@Test
	void argumentsComeBackAtTheirPositions() {
		for (String mimeType : List.of("application/cbor", "application/json")) {
			MethodCodec codec = codecs("rawInArray").find(mimeType);
			Object[] arguments = new Object[2];
			ByteBuf sent = codec.arguments().encode(new Object[] { "a", new byte[] { 1 } });
			codec.arguments().decode(sent, ArgumentForm.ARRAY, arguments);
			assertThat(arguments).containsExactly("a", new byte[] { 1 });
		}
	}

	@Test
	void failureNamesTheParameterAndTheReason() {
		for (Format format : Format.values()) {
			assertUnreadable("values", format, "[\"\", []]")
				.withMessageEndingWith(" at 'one': an empty string is not a valid int.");
			assertUnreadable("day", format, "\"2026-12-24T23:30\"").withMessageContaining(" at 'day': ");
			assertUnreadable("positive", format, "{\"number\": -1}")
				.withMessageEndingWith(" at 'value': its constructor threw IllegalArgumentException.");
		}
	}

	private static ThrowableAssertAlternative<RpcException> assertUnreadable(String method, Format format,
			String json) {
		MethodCodec codec = codecs(method).find(format.codec().mimeType());
		return assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> codec.arguments().decode(format.parse(json), ArgumentForm.UNKNOWN, new Object[2]));
	}

	@Test
	void formatOfTheApplicationMayCarryWhatOursCannot() {
		PayloadCodec own = new OwnCodec("application/x-own");
		ContractMethod method = method("mixture");
		assertThat(new MethodCodecs(method, PayloadCodecs.with(List.of(own))).mimeTypes())
			.containsExactly("application/x-own");
	}

	@Test
	void jsonIsPreparedByTheFirstConnectionThatSpeaksIt() {
		AtomicInteger made = new AtomicInteger();
		PayloadCodec json = new LazyFormat("application/json", new Lazy<>(() -> {
			made.incrementAndGet();
			return Format.json();
		}), new Lazy<>(Format::json), Format.cbor());
		MethodCodecs values = new MethodCodecs(method("values"), List.of(Format.cbor(), json));
		assertThat(made).hasValue(0);
		assertThat(values.find("application/json")).isSameAs(values.find("application/json")).isNotNull();
		assertThat(made).hasValue(1);
	}

	@ParameterizedTest
	@CsvSource({ "values, application/json;charset=UTF-8, application/json",
			"values, 'Application/JSON ; q=1; charset=\"utf-8\"', application/json",
			"values, application/CBOR, application/cbor", "messages, application/x-protobuf, application/protobuf",
			"messages, application/vnd.google.protobuf, application/protobuf",
			"messages, application/vnd.shop+x-protobuf;delimited=true, application/protobuf",
			"raw, text/plain;charset=latin1, application/cbor" })
	void formatIsFoundByAllThatItIsCalled(String method, String mimeType, String format) {
		assertThat(codecs(method).find(mimeType).mimeType()).isEqualTo(format);
	}

	@Test
	void whenCharsetIsNotUtf8ThenMessageSaysSo() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> codecs("values").find("application/json;charset=latin1"))
			.withMessageContainingAll("'application/json;charset=latin1'", "UTF-8")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT));
		assertThat(codecs("values").find("application/xml;charset=latin1")).isNull();
		assertThat(codecs("values").find("json")).isNull();
	}

	@Test
	void ownFormatMayHaveAnotherNameOfProtobuf() {
		MethodCodecs values = new MethodCodecs(method("values"),
				PayloadCodecs.with(List.of(new OwnCodec("application/x-protobuf"))));
		assertThat(values.find("application/x-protobuf;v=1").mimeType()).isEqualTo("application/x-protobuf");
	}

	@Test
	void resultWithoutDataIsNullWhereNoBytesAreNoValue() {
		for (String mimeType : List.of("application/cbor", "application/json")) {
			assertThat(codecs("values").find(mimeType).result().decode(Unpooled.EMPTY_BUFFER)).isNull();
		}
		assertThat(codecs("messages").find("application/protobuf").result().decode(Unpooled.EMPTY_BUFFER))
			.isEqualTo(Timestamp.getDefaultInstance());
		assertThat(codecs("rawChannel").find("application/cbor").result().decode(Unpooled.EMPTY_BUFFER))
			.isEqualTo(new byte[0]);
	}

	private static MethodCodecs codecs(String method) {
		return new MethodCodecs(method(method), PayloadCodecs.with(List.of()));
	}

	private static ContractMethod method(String name) {
		return Contract.of(Sample.class)
			.methods()
			.stream()
			.filter((method) -> method.javaMethod().getName().equals(name))
			.findFirst()
			.orElseThrow();
	}

	interface Sample {

		String values(int one, List<String> two);

		void day(LocalDate day);

		void positive(CborEquivalenceTests.Positive value);

		Timestamp messages(StringValue name);

		ByteBuf raw(ByteBuf bytes);

		Flux<byte[]> rawChannel(Flux<ByteBuf> bytes);

		void nothing();

		void rawInArray(String name, byte[] bytes);

		Flux<ByteBuffer> rawBeforeStream(byte[] bytes, Flux<ByteBuffer> more);

		String half(ByteBuf bytes);

		Timestamp mixture(String name);

	}

	record OwnCodec(String mimeType) implements PayloadCodec {

		@Override
		public ValueCodec value(Type type) {
			return RawCodec.of(byte[].class, false);
		}

		@Override
		public ValueCodec array(List<Type> types) {
			return RawCodec.of(byte[].class, false);
		}

	}

}
