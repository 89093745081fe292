package io.rpcnet.test;

import java.io.IOException;
import java.util.List;

import com.google.protobuf.Api;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.schema.Keywords;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for contract files of format 2, which must never change. Commit d319dc4b wrote
 * the one with records, and commit a30a6eb5a the one with protobuf messages.
 */
class ReleasedContractFileTests {

	private static final String PROTOBUF = "format-2-protobuf";

	@Test
	void unchangedContractPasses() throws IOException {
		ContractComparison.Result result = compare(Warehouse.class);
		assertThat(result.breaking()).isEmpty();
		assertThat(result.warnings()).isEmpty();
	}

	// The file does not show whether the annotation was ignored or has been added since
	@Test
	void shapeOfAnOptionalThatTheFileLacksIsReportedUntilTheFileIsWrittenAgain() throws IOException {
		ContractComparison.Result result = compare(Ledger.class);
		assertThat(result.breaking()).singleElement()
			.asString()
			.contains("'Entry.booked' changed from Instant as string to Instant as number");
		assertThat(result.warnings()).singleElement()
			.asString()
			.contains("'Entry.id' changed from Long as integer to Long as string");
		assertThat(Descriptions.compare(Ledger.class, Ledger.class).breaking()).isEmpty();
	}

	@Test
	void unchangedMessagesPass() throws IOException {
		assertThat(Descriptions.compare(read(PROTOBUF, Messages.class), Descriptions.of(Messages.class)))
			.isEqualTo(new ContractComparison.Result(List.of(), List.of()));
	}

	@Test
	void changedMessagesFail() throws IOException {
		ObjectNode changed = Descriptions.of(Messages.class);
		changed.withObject("/$defs/google_protobuf_Option/properties/name").put(Keywords.PROTOBUF_NUMBER, 9);
		changed.withObject("/$defs/google_protobuf_Syntax/x-protobuf-constants").remove("SYNTAX_PROTO3");
		assertThat(Descriptions.compare(read(PROTOBUF, Messages.class), changed).breaking()).satisfiesExactlyInAnyOrder(
				(change) -> assertThat(change).contains("'google.protobuf.Option.name' changed from 1 to 9"),
				(change) -> assertThat(change).contains("SYNTAX_PROTO3' was removed without 'reserved 1;'"));
	}

	private static ContractComparison.Result compare(Class<?> contract) throws IOException {
		return Descriptions.compare(read("format-2", contract), Descriptions.of(contract));
	}

	private static JsonNode read(String directory, Class<?> contract) throws IOException {
		byte[] content = new ClassPathResource(directory + "/rpcnet-contracts.json").getContentAsByteArray();
		return KnownContracts.parse(content).contracts().get(contract.getSimpleName() + " v1");
	}

	/** The messages have the syntax of proto3 and of proto2. */
	@RpcContract(name = "Messages")
	interface Messages {

		Api find(StringValue name);

		FieldOptions options(FieldOptions options);

		Flux<Struct> watch(Flux<Timestamp> times);

	}

}
