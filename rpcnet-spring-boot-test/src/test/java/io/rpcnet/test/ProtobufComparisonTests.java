package io.rpcnet.test;

import java.util.List;
import java.util.function.Consumer;

import com.google.protobuf.Api;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.schema.Keywords;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProtobufComparison}. One classpath cannot have two versions of a
 * message, so most tests edit the description that callers know.
 */
class ProtobufComparisonTests {

	private static final String OPTION = "/$defs/google_protobuf_Option/properties";

	private static final String OPTIONS = "/$defs/google_protobuf_FieldOptions";

	@Test
	void unchangedMessagesPass() {
		assertThat(Descriptions.compare(Apis.class, Apis.class))
			.isEqualTo(new ContractComparison.Result(List.of(), List.of()));
	}

	@Test
	void anotherMessageTypeFails() {
		assertThat(Descriptions.compare(Counts.class, Names.class).breaking()).singleElement()
			.asString()
			.contains("the result of 'find' changed from google.protobuf.Int32Value to google.protobuf.StringValue");
	}

	@Test
	void messageInPlaceOfAnotherValueFails() {
		assertThat(Descriptions.compare(Texts.class, Names.class).breaking()).hasSize(1);
		assertThat(Descriptions.compare(Names.class, Texts.class).breaking()).hasSize(1);
	}

	@Test
	void addedFieldOrConstantPasses() {
		assertThat(since(OPTION, (fields) -> fields.remove("name")).breaking()).isEmpty();
		assertThat(since("/$defs/google_protobuf_Syntax/x-protobuf-constants", (all) -> all.remove("SYNTAX_PROTO3"))
			.breaking()).isEmpty();
	}

	@Test
	void newConstantOfAClosedEnumFailsOnlyInAResponse() {
		for (Class<?> contract : List.of(Apis.class, Inbox.class)) {
			ObjectNode known = Descriptions.of(contract);
			known.withObject(OPTIONS + "_CType/x-protobuf-constants").remove("CORD");
			known.withObject(OPTIONS + "_OptionTargetType/x-protobuf-constants").remove("TARGET_TYPE_FILE");
			assertThat(Descriptions.compare(known, Descriptions.of(contract)).breaking())
				.hasSize((contract == Apis.class) ? 2 : 0)
				.allMatch((change) -> change.matches(
						".*(ctype' can now be 'CORD|targets' can now be 'TARGET_TYPE_FILE)', but its enum is closed.*"));
		}
	}

	@Test
	void descriptionHasTheDefaultsThatAreNotZero() {
		JsonNode fields = Descriptions.of(Inbox.class).at("/$defs/google_protobuf_FileOptions/properties");
		assertThat(fields.propertyStream()
			.filter((field) -> field.getValue().has(Keywords.PROTOBUF_DEFAULT))
			.map((field) -> field.getKey() + "=" + field.getValue().get(Keywords.PROTOBUF_DEFAULT).asString()))
			.contains("optimizeFor=1", "ccEnableArenas=true")
			.noneMatch((field) -> field.matches("(deprecated|javaPackage)=.*"));
	}

	@Test
	void changedDefaultFails() {
		assertFails(since(OPTIONS + "/properties/deprecated", (field) -> field.put(Keywords.PROTOBUF_DEFAULT, "true")),
				"the default of 'google.protobuf.FieldOptions.deprecated' changed from 'true' to zero or empty");
	}

	@Test
	void lostPresenceFailsAndNewPresenceWarns() {
		assertFails(since(OPTION + "/name", (field) -> field.put(Keywords.PROTOBUF_PRESENCE, true)),
				"'google.protobuf.Option.name' no longer has presence");
		ContractComparison.Result added = since(OPTIONS + "/properties/packed",
				(field) -> field.put(Keywords.PROTOBUF_PRESENCE, false));
		assertThat(added.breaking()).isEmpty();
		assertThat(added.warnings()).singleElement().asString().contains("packed' now has presence");
	}

	@Test
	void numberThatIsNoLongerReservedFails() {
		assertFails(
				since(OPTIONS,
						(message) -> message.putArray(Keywords.PROTOBUF_RESERVED).addArray().add(4).add(536_870_911)),
				"'google.protobuf.FieldOptions' no longer has 'reserved 7;'");
		assertFails(
				since("/$defs/google_protobuf_Syntax",
						(type) -> type.putArray(Keywords.PROTOBUF_RESERVED).addArray().add(90).add(Integer.MAX_VALUE)),
				"'google.protobuf.Syntax' no longer has 'reserved 90;'");
	}

	@Test
	void fileWithoutPresenceAndDefaultsShowsNoChangeOfThem() {
		ObjectNode known = Descriptions.of(Inbox.class);
		known.findParents(Keywords.PROTOBUF_NUMBER)
			.stream()
			.map(ObjectNode.class::cast)
			.forEach((field) -> field
				.remove(List.of(Keywords.PROTOBUF_PRESENCE, Keywords.PROTOBUF_DEFAULT, Keywords.PROTOBUF_CLOSED)));
		assertThat(Descriptions.compare(known, Descriptions.of(Inbox.class)))
			.isEqualTo(new ContractComparison.Result(List.of(), List.of()));
	}

	@Test
	void changedNumberFails() {
		assertFails(since(OPTION + "/name", (field) -> field.put(Keywords.PROTOBUF_NUMBER, 9)),
				"the number of 'google.protobuf.Option.name' changed from 9 to 1");
		assertFails(since("/$defs/google_protobuf_Syntax/x-protobuf-constants", (all) -> all.put("SYNTAX_PROTO3", 9)),
				"the number of 'google.protobuf.Syntax.SYNTAX_PROTO3' changed from 9 to 1");
	}

	@Test
	void changedTypeFails() {
		assertFails(since(OPTION + "/name", (field) -> field.put(Keywords.PROTOBUF_TYPE, "int32")),
				"'google.protobuf.Option.name' changed from int32 to string");
	}

	@Test
	void reusedNumberFails() {
		assertFails(since(OPTION, (fields) -> fields.set("title", fields.remove("name"))),
				"the number 1 of 'google.protobuf.Option.title' now belongs to 'name'");
		assertFails(since("/$defs/google_protobuf_Option", (option) -> {
			option.withObjectProperty("properties").remove("name");
			option.putArray(Keywords.PROTOBUF_RESERVED).addArray().add(1).add(1);
		}), "'google.protobuf.Option.name' reuses the reserved number 1");
	}

	@Test
	void removedFieldFailsUnlessItsNumberIsReserved() {
		assertFails(
				since(OPTIONS + "/properties", (fields) -> fields.putObject("old").put(Keywords.PROTOBUF_NUMBER, 99)),
				"'google.protobuf.FieldOptions.old' was removed without 'reserved 99;'");
		ContractComparison.Result reserved = since(OPTIONS + "/properties",
				(fields) -> fields.putObject("old").put(Keywords.PROTOBUF_NUMBER, 4));
		assertThat(reserved.breaking()).isEmpty();
		assertThat(reserved.warnings()).singleElement().asString().contains("FieldOptions.old' was removed");
	}

	@Test
	void fieldsThatLeaveAOneofFailUnlessOneWasAlone() {
		assertThat(since(OPTION,
				(fields) -> fields.forEach((field) -> ((ObjectNode) field).put(Keywords.PROTOBUF_ONEOF, "a")))
			.breaking()).hasSize(2).allMatch((change) -> change.contains("oneof"));
		assertThat(since(OPTION + "/name", (field) -> field.put(Keywords.PROTOBUF_ONEOF, "a")).breaking()).isEmpty();
	}

	@Test
	void requiredFieldMustStillBeWritten() {
		String part = "/$defs/google_protobuf_UninterpretedOption_NamePart";
		assertFails(since(part, (message) -> message.putArray("required").add("namePart")),
				"NamePart.isExtension' is now required");
		assertFails(since(part + "/properties", (fields) -> fields.remove("isExtension")), "is new and required");
		assertFails(since(OPTIONS, (message) -> message.putArray("required").add("packed")), "is no longer required");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "\"format\": 2," })
	void fileThatHasMessagesAsBytesStillOpens(String format) {
		String bytes = """
				"contentEncoding": "binary", "contentMediaType": "application/protobuf", "type": "string\"""";
		JsonNode known = JsonMapper.shared().readTree("""
				{%1$s "methods": {"find": {"arguments": [{%2$s, "name": "api", "nonNull": true}],
				  "interaction": "request-response", "response": {%2$s}}}}""".formatted(format, bytes));
		assertThat(Descriptions.compare(known, Descriptions.of(Apis.class)))
			.isEqualTo(new ContractComparison.Result(List.of(), List.of()));
		assertThat(Descriptions.compare(known, Descriptions.of(Texts.class)).breaking()).isNotEmpty();
	}

	private static ContractComparison.Result since(String pointer, Consumer<ObjectNode> earlier) {
		ObjectNode known = Descriptions.of(Apis.class);
		earlier.accept((ObjectNode) known.requiredAt(pointer));
		return Descriptions.compare(known, Descriptions.of(Apis.class));
	}

	private static void assertFails(ContractComparison.Result result, String change) {
		assertThat(result.breaking()).singleElement().asString().contains(change);
	}

	@RpcContract(name = "Shop")
	interface Apis {

		Api find(Api api);

		FieldOptions options(FieldOptions options);

	}

	@RpcContract(name = "Shop")
	interface Inbox {

		void field(FieldOptions options);

		void file(FileOptions options);

	}

	@RpcContract(name = "Shop")
	interface Counts {

		Int32Value find();

	}

	@RpcContract(name = "Shop")
	interface Names {

		StringValue find();

	}

	@RpcContract(name = "Shop")
	interface Texts {

		String find();

	}

}
