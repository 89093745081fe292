package io.rpcnet.transport;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM of a server that tests attack.
 */
public final class VictimJvm {

	/** The options with which the build saves CPU time in its own processes. */
	private static final String INHERITED = "-XX:(TieredStopAtLevel.*|MetaspaceSize.*|ReservedCodeCacheSize.*"
			+ "|\\+UnlockDiagnosticVMOptions|-BytecodeVerificationRemote)|-Dkeystore\\.pkcs12\\..*";

	private VictimJvm() {
	}

	/**
	 * Return the command that starts an application with the classpath of this process.
	 * @param application the main class
	 * @param options more options of the JVM
	 * @return the command, to which the caller can add arguments
	 */
	public static List<String> command(Class<?> application, String... options) {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		ManagementFactory.getRuntimeMXBean()
			.getInputArguments()
			.stream()
			.filter((option) -> option.matches(INHERITED))
			.forEach(command::add);
		command.addAll(List.of(options));
		command.addAll(List.of("-XX:+UseSerialGC", "-Dio.netty.leakDetection.targetRecords=0", "-cp",
				System.getProperty("java.class.path"), application.getName()));
		return command;
	}

}
