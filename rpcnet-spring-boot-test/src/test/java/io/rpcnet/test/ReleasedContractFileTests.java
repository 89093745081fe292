package io.rpcnet.test;

import java.io.IOException;

import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a contract file of format 2 that commit d319dc4b wrote, and that must never
 * change.
 */
class ReleasedContractFileTests {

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

	private static ContractComparison.Result compare(Class<?> contract) throws IOException {
		byte[] content = new ClassPathResource("format-2/rpcnet-contracts.json").getContentAsByteArray();
		return Descriptions.compare(KnownContracts.parse(content).contracts().get(contract.getSimpleName() + " v1"),
				Descriptions.of(contract));
	}

}
