package io.rpcnet.internal.cli.connection;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RequestMetadata}.
 */
class RequestMetadataTests {

	@Test
	void hashesOfParameterNamesAreThoseOfTheProtocolReference() {
		assertThat(RequestMetadata.ofRequest("a.b", 0, null, false, List.of("to", "from"), CallOptions.NONE)).asString()
			.contains("p=h9LEGqFw");
	}

	private static final String DRAINING = "message/x.rpcnet.draining.v0";

	private static final String REPLACEMENT = "message/x.rpcnet.connection.v0";

	@Test
	void drainNoticeIsRecognizedByTheTypesOfItsEntries() {
		assertThat(RequestMetadata.isDrainNotice(entries(Map.of(DRAINING, REPLACEMENT)))).isTrue();
		assertThat(RequestMetadata.isDrainNotice(entries(Map.of(DRAINING, "", REPLACEMENT, "")))).isFalse();
		assertThat(RequestMetadata.isDrainNotice(entries(Map.of("text/plain", DRAINING)))).isFalse();
	}

	@Test
	void truncatedEntryIsNoDrainNotice() {
		byte[] notice = entries(Map.of(DRAINING, ""));
		assertThat(RequestMetadata.isDrainNotice(Arrays.copyOf(notice, notice.length - 1))).isFalse();
	}

	private static byte[] entries(Map<String, String> entries) {
		return RequestMetadata.ofRequest("a.b", 0, null, false, List.of(), new CallOptions(entries, null, null));
	}

}
