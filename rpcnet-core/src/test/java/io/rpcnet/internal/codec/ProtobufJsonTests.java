package io.rpcnet.internal.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Field;
import com.google.protobuf.ListValue;
import com.google.protobuf.Option;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Type;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the JSON form of protobuf messages.
 */
class ProtobufJsonTests {

	private static final ContractMethod METHOD = Contract.of(Types.class).methods().get(0);

	private static final MethodCodecs SERVER = new MethodCodecs(METHOD, PayloadCodecs.with(List.of()),
			ListedErrors.NONE, new JsonViews(METHOD, Types.class));

	private final MethodCodec codec = SERVER.find(PayloadCodecs.JSON);

	@Test
	void serverAcceptsJsonButClientNeverSendsIt() {
		assertThat(SERVER.mimeTypes()).containsExactly(PayloadCodecs.JSON, PayloadCodecs.PROTOBUF);
		assertThat(new MethodCodecs(METHOD, PayloadCodecs.with(List.of())).preferred(PayloadCodecs.JSON).mimeType())
			.isEqualTo(PayloadCodecs.PROTOBUF);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					[]                                           | 'type': expected a value of type google.protobuf.Type
					{'name': ['secret']}                         | 'type.name': expected a value of type string
					{'oneofs': 'secret'}                         | 'type.oneofs': expected a value of type repeated string
					{'syntax': 'secret'}                         | 'type.syntax': expected a value of type google.protobuf.Syntax
					{'fields': [{'number': 1.5}]}                | 'type.fields.number': expected a value of type int32
					{'fields': [{'number': '1e999999999'}]}      | 'type.fields.number': expected a value of type int32
					{'fields': [{'typeUrl': '', 'type_url': ''}]} | the field is given under both of its names
					{'options': [{'value': {'@type': 'secret'}}]} | 'type.options.value': the '@type' of an Any is missing
					{'options': [{'value': {'@type': 'x/a secret'}}]} | is not the URL of a type
					{'options': [{'value': {'@type': 'x/shop.Tea'}}]} | an Any has the unknown type 'shop.Tea'
					{'options': [{'value': {'@type': 'x/google.protobuf.Timestamp', 'value': '2026-02-30T00:00:00Z'}}]} | google.protobuf.Timestamp
					""")
	void invalidFieldIsNamedButNotQuoted(String json, String problem) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> decode(json))
			.withMessageContaining(problem)
			.withMessageNotContaining("secret")
			.matches((ex) -> ex.status() == RpcStatus.INVALID_ARGUMENT && PayloadCodecs.thrownByValue(ex) == null);
	}

	@Test
	void damagedJsonIsReadOrRejected() {
		Random random = new Random(143);
		String valid = "{'name':'a','fields':[{'kind':'TYPE_BOOL','number':12,'options':[{'value':"
				+ "{'@type':'x/google.protobuf.Duration','value':'1.5s'}}]}],'sourceContext':{},'syntax':null}";
		List<String> parts = List.of("null", "[]", "{}", "1e9", "true", "''", "[null]", "[[]]", "{'@type':1}", "-");
		int read = 0;
		for (int i = 0; i < 2000; i++) {
			int start = valid.indexOf(':', random.nextInt(valid.lastIndexOf(':'))) + 1;
			String rest = valid.substring(start).replaceFirst("^('[^']*'|\\w+|\\{})", "");
			try {
				assertThat(decode(valid.substring(0, start) + parts.get(random.nextInt(parts.size())) + rest))
					.isInstanceOf(Type.class);
				read++;
			}
			catch (RpcException ex) {
				assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
			}
		}
		assertThat(read).isBetween(100, 1900);
	}

	@Test
	void callerIgnoresNewFieldsAndConstantsInDetails() {
		assertThat(SERVER.errors().details().read(Field.class, "{\"kind\":\"NEW\",\"added\":1,\"number\":7}"))
			.isEqualTo(Field.newBuilder().setNumber(7).build());
	}

	@Test
	void anyOfAnUnknownTypeFailsAResultButArrivesInAnError() {
		Any unknown = Any.newBuilder().setTypeUrl("x/shop.Secret").setValue(ByteString.copyFromUtf8("tea")).build();
		Type type = Type.newBuilder().addOptions(Option.newBuilder().setValue(unknown)).build();
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> this.codec.result().encode(type))
			.withMessageContainingAll("unknown type 'shop.Secret'", "TypeRegistry bean")
			.withMessageNotContaining("tea");
		DetailsCodec details = SERVER.errors().details();
		assertThat(details.read(Type.class, details.write(Type.class, type))).isEqualTo(type);
		assertThat(details.read(Type.class, details.write(Object.class, type))).isEqualTo(type);
	}

	@Test
	void nestingOfAnyIsLimited() {
		Any nested = Any.newBuilder().setTypeUrl("x/shop.Secret").build();
		for (int i = 0; i < 150; i++) {
			nested = Any.pack(nested);
		}
		Type type = Type.newBuilder().addOptions(Option.newBuilder().setValue(nested)).build();
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> this.codec.result().encode(type))
			.withMessageContaining("nested too deeply");
	}

	@Test
	void pathsOfAllFieldMasksAreLimited() {
		String option = "{'value':{'@type':'x/google.protobuf.FieldMask','value':'" + "a,".repeat(5999) + "a'}}";
		assertThat(decode("{'options':[" + option + "]}")).isInstanceOf(Type.class);
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> decode("{'options':[" + option + "," + option + "]}"))
			.withMessageContaining("at most 10000 paths");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void unknownFieldIsLoggedOnce(CapturedOutput output) {
		decode("{'fields':[{'nmae':'a'},{'nmae':'b'}]}");
		assertThat(output).containsOnlyOnce("'shop.Types' have a field 'nmae' that google.protobuf.Field does not");
	}

	@Test
	void halfOfASurrogatePairIsReplaced() {
		ByteBuf json = this.codec.result().encode(Type.newBuilder().setName("\ud800x").build());
		assertThat(json.toString(StandardCharsets.UTF_8)).isEqualTo("{\"name\":\"\ufffdx\"}");
	}

	@Test
	void timestampThatIsOutOfRangeFailsVisibly() {
		Timestamp invalid = Timestamp.newBuilder().setNanos(-1).build();
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> SERVER.errors().details().write(Timestamp.class, invalid))
			.withMessageContaining("out of range");
	}

	@Test
	void estimateCountsTheTreesOfEachValue() {
		ValueCodec list = SERVER.errors().details().format().value(ListValue.class);
		ByteBuf numbers = buffer("[" + "1,".repeat(9999) + "1]");
		assertThat(DecodedSize.of(list, numbers, Long.MAX_VALUE).retained()).isBetween(1_000_000L,
				DecodedSize.worst(list, numbers, 1_000_000).needed());
	}

	@Test
	void estimateCountsThatTextIsParsedTwice() {
		ValueCodec list = SERVER.errors().details().format().value(ListValue.class);
		ByteBuf text = buffer("['" + "x".repeat(100_000) + "€']");
		assertThat(DecodedSize.of(list, text, Long.MAX_VALUE).peak()).isBetween(1_400_000L, 1_500_000L);
	}

	private Object decode(String json) {
		return this.codec.arguments().declared().decode(buffer(json));
	}

	private static ByteBuf buffer(String json) {
		return Unpooled.wrappedBuffer(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	@RpcContract(name = "shop.Types")
	interface Types {

		Type echo(Type type);

	}

}
