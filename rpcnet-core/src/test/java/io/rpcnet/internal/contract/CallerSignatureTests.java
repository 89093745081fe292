package io.rpcnet.internal.contract;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.stereotype.Controller;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallerSignature}.
 */
class CallerSignatureTests {

	private final CallerSignature server = server(Bank.class);

	// Nodes of different versions compare these values
	@Test
	void hashesAreThoseOfTheProtocolReference() {
		assertThat(Long.toHexString(sent(Bank.class))).isEqualTo("1935200000000000");
		assertThat(parameters(Swapped.class)).isEqualTo("h9LEGqFw");
	}

	@Test
	void lowerBitsOfTheInterfaceHashAreIgnored() {
		assertThat(this.server.isOtherInterface(0x19352e09e375d63aL)).isFalse();
	}

	@Test
	void onlyUnnamedContractsAreCompared() {
		assertThat(this.server.isOtherInterface(sent(Swapped.class))).isTrue();
		assertThat(this.server.isOtherInterface(sent(Bank.class))).isFalse();
		assertThat(this.server.isOtherInterface(sent(Named.class))).isFalse();
		assertThat(server(Named.class).isOtherInterface(sent(Bank.class))).isFalse();
	}

	@Test
	void classIsComparedWithUnnamedCallers() {
		assertThat(server(Teller.class).isOtherInterface(sent(Bank.class))).isTrue();
		assertThat(server(Teller.class).isOtherInterface(sent(Named.class))).isFalse();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			from to cents        |
			from to              |
			from to cents note   |
			payer payee amount   |
			from payee cents     |
			to from              | to
			to                   | to
			from cents           | cents
			tenant from to cents | from
			from to note cents   | cents
			""")
	void knownNameAtAnotherPositionIsFound(String caller, String moved) {
		assertThat(this.server.findMoved(CallerSignature.ofParameters(List.of(caller.split(" "))))).isEqualTo(moved);
	}

	@Test
	void parameterThatIsNotSentHasNoPosition() {
		assertThat(this.server.findMoved(parameters(Earlier.class))).isNull();
		assertThat(server(Earlier.class).findMoved(parameters(Bank.class))).isNull();
	}

	@Test
	void namesOfTheLongestSignatureFitIntoATag() {
		assertThat("p=" + CallerSignature.ofParameters(Collections.nCopies(255, "name"))).hasSize(254);
	}

	@Test
	void missingSignatureIsNotCompared() {
		assertThat(sent(Named.class)).isZero();
		assertThat(this.server.isOtherInterface(0)).isFalse();
		assertThat(this.server.findMoved("")).isNull();
	}

	@Test
	void parametersWithoutNamesAreNotCompared(@TempDir Path directory) throws Exception {
		Path source = Files.writeString(directory.resolve("Bank.java"),
				"public interface Bank { void pay(String to, String from); }");
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
			.isZero();
		try (URLClassLoader loader = new URLClassLoader(new URL[] { directory.toUri().toURL() })) {
			Class<?> nameless = loader.loadClass("Bank");
			assertThat(this.server.findMoved(parameters(nameless))).isNull();
			assertThat(server(nameless).findMoved(parameters(Bank.class))).isNull();
			assertThat(this.server.isOtherInterface(sent(nameless))).isTrue();
		}
	}

	private static CallerSignature server(Class<?> contract) {
		return new CallerSignature(contract, Contract.of(contract).methods().get(0));
	}

	private static long sent(Class<?> contract) {
		return CallerSignature.ofType(contract);
	}

	private static String parameters(Class<?> contract) {
		return CallerSignature.ofParameters(Contract.of(contract).methods().get(0));
	}

	interface Bank {

		void pay(String from, String to, int cents);

	}

	interface Earlier {

		void pay(String from, RpcContext context, String to);

	}

	interface Swapped {

		void pay(String to, String from);

	}

	@RpcContract(name = "Bank")
	interface Named {

		void pay(String from);

	}

	@Controller
	public static class Teller {

		public void pay(String from, String to) {
		}

	}

}
