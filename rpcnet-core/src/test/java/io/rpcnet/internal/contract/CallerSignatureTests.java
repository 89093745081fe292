package io.rpcnet.internal.contract;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
		assertThat(Long.toHexString(sent(Bank.class))).isEqualTo("19352e09e375d63a");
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

	@Test
	void otherOrderIsFoundAlthoughTheServerHasAppendedAParameter() {
		assertThat(this.server.expectedOrder(sent(Swapped.class))).containsExactly("from", "to", "cents");
		assertThat(this.server.expectedOrder(sent(Earlier.class))).isNull();
		assertThat(server(Earlier.class).expectedOrder(sent(Bank.class))).isNull();
	}

	@Test
	void missingSignatureIsNotCompared() {
		assertThat(sent(Named.class)).isZero();
		assertThat(this.server.isOtherInterface(0)).isFalse();
		assertThat(this.server.expectedOrder(0)).isNull();
	}

	@Test
	void parametersWithoutNamesAreNotCompared(@TempDir Path directory) throws Exception {
		Path source = Files.writeString(directory.resolve("Bank.java"),
				"public interface Bank { void pay(String to, String from); }");
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
			.isZero();
		try (URLClassLoader loader = new URLClassLoader(new URL[] { directory.toUri().toURL() })) {
			Class<?> nameless = loader.loadClass("Bank");
			assertThat(this.server.expectedOrder(sent(nameless))).isNull();
			assertThat(server(nameless).expectedOrder(sent(Bank.class))).isNull();
			assertThat(this.server.isOtherInterface(sent(nameless))).isTrue();
		}
	}

	private static CallerSignature server(Class<?> contract) {
		return new CallerSignature(contract, Contract.of(contract).methods().get(0));
	}

	private static long sent(Class<?> contract) {
		return CallerSignature.of(contract, Contract.of(contract).methods().get(0));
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
