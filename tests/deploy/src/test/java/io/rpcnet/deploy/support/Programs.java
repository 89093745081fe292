package io.rpcnet.deploy.support;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Programs of the machine that tests start.
 */
public final class Programs {

	/** The Debian packages of those whose package has another name. */
	private static final Map<String, String> PACKAGES = Map.of("ip", "iproute2", "nft", "nftables", "promtool",
			"prometheus", "amtool", "prometheus-alertmanager");

	private Programs() {
	}

	/**
	 * Fail if programs are missing, rather than when a test has waited for them.
	 * @param programs their names
	 */
	public static void require(String... programs) {
		String missing = Stream.of(programs)
			.filter((program) -> !isInstalled(program))
			.map((program) -> PACKAGES.getOrDefault(program, program))
			.distinct()
			.collect(Collectors.joining(" "));
		assertThat(missing).as("Debian packages that this profile needs and this machine does not have").isEmpty();
	}

	public static boolean isInstalled(String program) {
		try {
			return Script.result(new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin; command -v " + program).start())
				.status() == 0;
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Send a signal to a process. The shell does that without a package.
	 * @param process the id of the process
	 * @param signal the signal, such as {@code STOP}
	 */
	public static void signal(long process, String signal) throws Exception {
		Script.Result result = Script
			.result(new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(signal, process)).start());
		assertThat(result.status()).as(result.err()).isZero();
	}

}
