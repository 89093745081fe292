package io.rpcnet.internal.codec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

import io.rpcnet.internal.codec.jackson.FieldNames;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link FieldNames} finds the field of a property that has another name in
 * payloads.
 */
class RenamedPropertiesTests {

	@ParameterizedTest
	@EnumSource
	void collectionsBehindViewsAreFilled(Format format) {
		Order sent = new Order();
		sent.orderLines.add("tea");
		sent.tags.add("gift");
		sent.notes.add("soon");
		assertThat(format.roundTrip(Order.class, sent)).usingRecursiveComparison().isEqualTo(sent);
	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	public static class Order {

		private final List<String> orderLines = new ArrayList<>();

		private final List<String> tags = new ArrayList<>();

		private final List<String> notes = new ArrayList<>();

		public List<String> getOrderLines() {
			return Collections.unmodifiableList(this.orderLines);
		}

		@JsonProperty("labels")
		public List<String> getTags() {
			return List.copyOf(this.tags);
		}

		@JsonProperty("notes")
		public List<String> getRemarks() {
			return List.copyOf(this.notes);
		}

	}

}
