package io.rpcnet.deploy.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Calls the word count over HTTP with {@code curl}, 20 times a second and without
 * retries. Half of the calls reuse their connection, and the others open a new one.
 */
public final class SteadyHttpCalls implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final int MORE_CALLS = 40;

	private static final String OK = "200";

	// Runs until standard input ends, because signals do not reach it in a cluster
	private static final String SCRIPT = """
			for connection in keep-alive close; do
				curl -sS --noproxy '*' --rate 10/s -m 60 -w '%{stderr}%{http_code}\\n' -H "Connection: $connection" \\
					--json '{"chunk":"dGVh"}' "$@" >/dev/null 2>"$0/$connection" &
				calls="$calls $!"
			done
			read -r _
			kill $calls
			""";

	private final Process process;

	private final Path logs;

	/**
	 * Start the calls, and wait until they succeed.
	 * @param shell prepares a command on the machine of the caller
	 * @param directory a directory with the issuer's key and with {@code ca.crt}
	 * @param name a name in the certificate of the directors
	 * @param address the address of the load balancer
	 */
	public SteadyHttpCalls(Function<String[], ProcessBuilder> shell, Path directory, String name, String address)
			throws Exception {
		String token = Script.run("dev-token", "--directory=" + directory, "--permissions=compute:execute").out();
		this.logs = Files.createTempDirectory(directory, "calls");
		this.process = shell
			.apply(new String[] { "sh", "-c", SCRIPT, this.logs.toString(), "--oauth2-bearer", token.strip(),
					"--cacert", directory.resolve("ca.crt").toString(), "--connect-to", "::%s:".formatted(address),
					"https://%s:8443/rpc/text.WordCount/v1/count?[1-1000000]".formatted(name) })
			.start();
		awaitMoreCalls();
	}

	/**
	 * Create the key of a token issuer in a directory, unless it exists.
	 * @return the file with the public key
	 */
	public static Path createIssuer(Path directory) throws Exception {
		Result result = Script.run("/bin/sh", "-ec", """
				mkdir -p "$0" && cd "$0"
				[ -e issuer-key.pem ] || openssl genrsa -out issuer-key.pem 2048
				openssl rsa -in issuer-key.pem -pubout -out issuer.pem
				""", directory.toString());
		assertThat(result.status()).as(result.err()).isZero();
		return directory.resolve("issuer.pem");
	}

	/**
	 * Wait for further responses, and assert that no call has failed since the start.
	 */
	public void assertNoCallFailed() throws IOException {
		awaitMoreCalls();
		List<String> results = results();
		assertThat(results.stream().filter((result) -> !result.equals(OK)))
			.as("failures among %s calls, see %s", results.size(), this.logs)
			.isEmpty();
	}

	private void awaitMoreCalls() throws IOException {
		int before = results().size();
		await().atMost(TIMEOUT).until(() -> results().size() > before + MORE_CALLS);
	}

	private List<String> results() throws IOException {
		List<String> results = new ArrayList<>();
		try (Stream<Path> files = Files.list(this.logs)) {
			for (Path file : files.toList()) {
				String written = Files.readString(file);
				// The last line may be incomplete
				written.substring(0, written.lastIndexOf('\n') + 1).lines().forEach(results::add);
			}
		}
		return results;
	}

	@Override
	public void close() throws IOException {
		this.process.getOutputStream().close();
		this.process.onExit().join();
	}

}
