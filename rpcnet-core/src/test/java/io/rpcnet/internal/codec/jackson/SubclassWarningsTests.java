package io.rpcnet.internal.codec.jackson;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.ParameterizedTypeReference;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SubclassWarnings}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SubclassWarningsTests {

	private final ValueCodec codec = Format.cbor().value(Customer.class);

	@Test
	void firstValueOfASubclassIsAWarningWithItsOwnFields(CapturedOutput output) {
		this.codec.encode(new Customer());
		assertThat(output).doesNotContain("is sent where");
		this.codec.encode(new Company());
		this.codec.encode(new Company());
		assertThat(output).containsOnlyOnce("'taxId'").contains("$Company is sent where").doesNotContain("'name'");
	}

	@Test
	void elementsAndPropertiesCountToo(CapturedOutput output) {
		Format.cbor().value(new ParameterizedTypeReference<List<Customer>>() {
		}.getType()).encode(List.of(new Company()));
		assertThat(output).containsOnlyOnce("'taxId'");
		Format.cbor().value(Visit.class).encode(new Visit(new Company(), null));
		Format.cbor().value(Visit.class).encode(new Visit(null, List.of(new Company())));
		assertThat(output.toString().split("'taxId'")).hasSize(4);
	}

	@Test
	void subclassThatLosesNothingIsNoWarning(CapturedOutput output) {
		this.codec.encode(new Customer() {
		});
		Format.cbor().value(Anything.class).encode(new Anything(new Company()));
		assertThat(output).doesNotContain("is sent where");
	}

	@Test
	void shapeOfAPropertyApplies() {
		assertThat(Format.JSON.tree(Row.class, new Row(new Customer()))).hasToString("{\"customer\":[null]}");
	}

	record Row(@JsonFormat(shape = JsonFormat.Shape.ARRAY) Customer customer) {

	}

	record Visit(Customer customer, List<Customer> others) {

	}

	record Anything(Object value) {

	}

	public static class Customer {

		private String name;

		public String getName() {
			return this.name;
		}

		public void setName(String name) {
			this.name = name;
		}

	}

	public static class Company extends Customer {

		private String taxId = "DE 1";

		public String getTaxId() {
			return this.taxId;
		}

		public void setTaxId(String taxId) {
			this.taxId = taxId;
		}

	}

}
