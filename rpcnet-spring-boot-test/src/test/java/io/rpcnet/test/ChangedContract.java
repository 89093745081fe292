package io.rpcnet.test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.tools.ToolProvider;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles two versions of a contract, {@code Before} and {@code After}. For each change,
 * they have a method {@code send<i>} that takes the type, and {@code get<i>} that returns
 * it. The service of the second version keeps what it receives in a field, and returns
 * that field.
 */
final class ChangedContract {

	private static final String SOURCE = """
			import java.math.*;
			import java.net.URI;
			import java.sql.Timestamp;
			import java.time.*;
			import java.util.*;
			import com.fasterxml.jackson.annotation.*;
			import jakarta.validation.Valid;
			import jakarta.validation.constraints.*;
			public class %s {
				public interface Api { %s }
				@io.rpcnet.RpcContract(name = "cbor") public interface Cbor extends Api { }
				@io.rpcnet.RpcContract(name = "json") public interface Json extends Api { }
				@io.rpcnet.client.ImportRpcClients(types = { Cbor.class, Json.class }) public static class Clients { }
				@io.rpcnet.RpcService @org.springframework.validation.annotation.Validated
				public static class Service implements Cbor, Json { public static volatile Object value; %s }
				%s
			}""";

	private ChangedContract() {
	}

	static URLClassLoader compile(List<TypeChange> changes, Path directory) throws IOException {
		Path before = write("Before", changes.stream().map(TypeChange::before).toList(), directory);
		Path after = write("After", changes.stream().map(TypeChange::after).toList(), directory);
		ByteArrayOutputStream messages = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler()
			.run(null, messages, messages, "-proc:none", "-parameters", before.toString(), after.toString());
		assertThat(status).as(messages::toString).isZero();
		return new URLClassLoader(new URL[] { directory.toUri().toURL() }, ChangedContract.class.getClassLoader());
	}

	private static Path write(String name, List<TypeChange.Version> versions, Path directory) throws IOException {
		StringBuilder methods = new StringBuilder();
		StringBuilder handlers = new StringBuilder();
		StringBuilder declarations = new StringBuilder();
		for (int i = 0; i < versions.size(); i++) {
			String type = versions.get(i).type().replace("#", String.valueOf(i));
			String plain = type.replace("@Valid ", "");
			methods.append("void send%1$d(%2$s value); %3$s get%1$d();%n".formatted(i, type, plain));
			handlers.append(
					"public void send%1$d(%2$s sent) { value = sent; } public %2$s get%1$d() { return (%2$s) value; }%n"
						.formatted(i, plain));
			declarations.append(versions.get(i).declarations().replace("#", String.valueOf(i))).append('\n');
		}
		return Files.writeString(directory.resolve(name + ".java"),
				SOURCE.formatted(name, methods, handlers, declarations));
	}

}
