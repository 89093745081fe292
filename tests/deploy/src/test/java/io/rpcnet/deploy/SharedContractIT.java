package io.rpcnet.deploy;

import java.nio.file.Files;
import java.nio.file.Path;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.StringUtils;

import io.rpcnet.deploy.support.SampleJars;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles a contract as a team does that shares it with another team: with a single jar.
 */
class SharedContractIT {

	private static final String CONTRACT = """
			import io.rpcnet.*;

			@RpcContract(name = "shop.Orders")
			public interface Orders {

				@RpcMethod(idempotent = true)
				String status(long order) throws RpcException;

				default boolean isGone(RpcException failure) {
					return failure.status() == RpcStatus.NOT_FOUND && RpcContext.current() != null;
				}

			}
			""";

	@Test
	void contractNeedsOnlyTheApi(@TempDir Path directory) throws Exception {
		Path api = SampleJars.ofModule(Path.of("../.."), "rpcnet-api");
		Path source = Files.writeString(directory.resolve("Orders.java"), CONTRACT);
		int result = ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-d", directory.toString(), "-cp", api.toString(), source.toString());
		assertThat(result).isZero();
		assertThat(directory.resolve("Orders.class")).isRegularFile();
	}

	@Test
	void allDependenciesOfTheApiAreOptional() throws Exception {
		String pom = Files.readString(Path.of("../../rpcnet-api/pom.xml"));
		assertThat(StringUtils.countOccurrencesOf(pom, "<optional>true</optional>")).isPositive()
			.isEqualTo(StringUtils.countOccurrencesOf(pom, "<dependency>")
					- StringUtils.countOccurrencesOf(pom, "<scope>test</scope>"));
	}

}
