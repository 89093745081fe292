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

	private final CallerSignature server = server(Bank.class, Object.class);

	// Nodes of different versions compare these values
	@Test
	void hashesAreThoseOfTheProtocolReference() {
		assertThat(Long.toHexString(sent(Bank.class))).isEqualTo("19352e09e375d63a");
	}

	@Test
	void onlyUnnamedInterfacesAreCompared() {
		assertThat(this.server.isOtherInterface(sent(Swapped.class))).isTrue();
		assertThat(this.server.isOtherInterface(sent(Bank.class))).isFalse();
		assertThat(this.server.isOtherInterface(sent(Named.class))).isFalse();
		assertThat(server(Named.class, Object.class).isOtherInterface(sent(Bank.class))).isFalse();
	}

	@Test
	void classesAndControllersAcceptAnyInterface() {
		assertThat(server(Teller.class, Object.class).isOtherInterface(sent(Swapped.class))).isFalse();
		assertThat(server(Bank.class, Teller.class).isOtherInterface(sent(Swapped.class))).isFalse();
		assertThat(server(Bank.class, Teller.class).expectedOrder(sent(Swapped.class))).isNotNull();
	}

	@Test
	void otherOrderIsFoundAlthoughTheServerHasAppendedAParameter() {
		assertThat(this.server.expectedOrder(sent(Swapped.class))).containsExactly("from", "to", "cents");
		assertThat(this.server.expectedOrder(sent(Earlier.class))).isNull();
		assertThat(server(Earlier.class, Object.class).expectedOrder(sent(Bank.class))).isNull();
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
			assertThat(server(nameless, Object.class).expectedOrder(sent(Bank.class))).isNull();
			assertThat(this.server.isOtherInterface(sent(nameless))).isTrue();
		}
	}

	private static CallerSignature server(Class<?> contract, Class<?> service) {
		return new CallerSignature(contract, Contract.of(contract).methods().get(0), service);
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
