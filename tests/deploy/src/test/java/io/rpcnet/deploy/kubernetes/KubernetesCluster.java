package io.rpcnet.deploy.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The cluster of {@code src/test/kubernetes}, which all test classes share. It is stopped
 * after the last class, unless it was already running before the first.
 */
public final class KubernetesCluster implements BeforeAllCallback, TestExecutionExceptionHandler {

	static final Duration TIMEOUT = Duration.ofMinutes(5);

	static final String DIRECTORS = "rpcnet-director.rpcnet.svc.cluster.local:8080";

	public static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

	static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

	static final Path FILES = Path.of("src/test/kubernetes").toAbsolutePath();

	private static final String SCRIPT = FILES.resolve("cluster").toString();

	@Override
	public void beforeAll(ExtensionContext context) throws Exception {
		Programs.require("prometheus");
		if (run("true").status() != 0) {
			AutoCloseable down = () -> succeed(() -> Script.run(SCRIPT, "down"));
			context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put(KubernetesCluster.class, down);
			succeed(() -> Script.run(SCRIPT, "up"));
		}
	}

	@Override
	public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
		Path file = directory().resolve(context.getRequiredTestMethod().getName() + ".log");
		Files.writeString(file, run("""
				kubectl get pods,events -A -o wide
				kubectl -n rpcnet logs -l app.kubernetes.io/part-of=rpcnet --prefix --tail=300
				""").out());
		failure.addSuppressed(new IllegalStateException("The pods, events and logs are in " + file));
		throw failure;
	}

	ConditionFactory eventually() {
		return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2));
	}

	/**
	 * Return a new directory for the files of a test, which is kept for troubleshooting.
	 */
	Path directory() throws IOException {
		return Files.createTempDirectory(Files.createDirectories(Path.of("target/kubernetes").toAbsolutePath()), "");
	}

	/**
	 * Prepare a command that runs on the node, where it can reach pods and Services.
	 */
	ProcessBuilder command(String... command) {
		// At normal priority, each thread would get as much CPU time as half of all pods
		List<String> all = new ArrayList<>(List.of(SCRIPT, "run", "nice"));
		all.addAll(List.of(command));
		return new ProcessBuilder(all).directory(PROJECT.toFile());
	}

	/**
	 * Run shell commands on the node, in the project's directory.
	 */
	Result run(String commands) throws Exception {
		return Script.result(command("timeout", "15m", "sh", "-c", "PATH=$PATH:$PWD/deploy/bin\n" + commands).start());
	}

	/**
	 * Run shell commands that must all succeed, and return their output.
	 */
	String sh(String commands, Object... arguments) throws Exception {
		String formatted = (arguments.length > 0) ? commands.formatted(arguments) : commands;
		return succeed(() -> run("set -e\n" + formatted));
	}

	private static String succeed(Callable<Result> commands) throws Exception {
		Result result = commands.call();
		assertThat(result.status()).as("%s%n%s", result.out(), result.err()).isZero();
		return result.out().strip();
	}

	String kubectl(String arguments, Object... values) throws Exception {
		return sh("kubectl -n rpcnet " + arguments, values);
	}

	/**
	 * Run commands of the runbooks for a pod.
	 */
	String runbook(String tag, String pod) throws Exception {
		return sh("pod=%s\n%s", pod, Script.ofGuide("kubernetes-runbooks.sh", tag));
	}

	/**
	 * Make the {@code rpcnet} namespace contain one overlay.
	 * @param overlay its name, which is kept in a label of the namespace
	 * @param commands the commands that deploy it, unless it is already deployed
	 */
	void deploy(String overlay, String commands) throws Exception {
		if (sh("kubectl get namespaces -l overlay=%s -o name", overlay).isEmpty()) {
			sh("kubectl delete namespace rpcnet --ignore-not-found\n" + commands);
			kubectl("apply -f %s/caller.yaml", FILES);
			sh("kubectl label namespace rpcnet overlay=" + overlay);
		}
	}

	/**
	 * Wait until a Deployment has exactly this many pods, all of them current and ready.
	 */
	void awaitPods(String deployment, int replicas) throws Exception {
		kubectl("rollout status deployment/" + deployment);
		eventually().untilAsserted(
				() -> assertThat(kubectl("get pods --no-headers -l app.kubernetes.io/name=" + deployment).lines())
					.hasSize(replicas)
					.allMatch((pod) -> pod.matches("\\S+ +1/1 +Running .*")));
	}

	/**
	 * Return the names of a Deployment's pods, oldest first.
	 */
	List<String> pods(String deployment) throws Exception {
		return List.of(kubectl("get pods -l app.kubernetes.io/name=%s --sort-by=.metadata.creationTimestamp "
				+ "-o 'jsonpath={.items[*].metadata.name}'", deployment)
			.split(" "));
	}

	String field(String pod, String path) throws Exception {
		return kubectl("get pod %s -o 'jsonpath={%s}'", pod, path);
	}

	/**
	 * Send a signal to a pod's JVM, bypassing Kubernetes.
	 */
	void signal(String pod, String signal) throws Exception {
		sh("ctr -n k8s.io task kill -s %s %s", signal,
				field(pod, ".status.containerStatuses[0].containerID").replace("containerd://", ""));
	}

	/**
	 * Copy the files of a Secret into a new directory.
	 */
	Path copyOfSecret(String secret) throws Exception {
		Path copy = directory();
		sh("""
				kubectl -n rpcnet wait --for=create --timeout=5m secret/%1$s
				for file in tls.crt tls.key ca.crt; do
					kubectl -n rpcnet get secret %1$s -o json | jq -r ".data[\\"$file\\"]" | base64 -d > %2$s/$file
				done
				""", secret, copy);
		return copy;
	}

	/**
	 * Return the serial number in the {@link #copyOfSecret(String) copy of a Secret}.
	 */
	String serial(Path key) throws Exception {
		return sh("openssl x509 -noout -serial -in %s/tls.crt", key).replaceFirst("serial=0*", "");
	}

	/**
	 * Run the CLI on the node.
	 * @param key the {@link #copyOfSecret(String) copy of a Secret} to authenticate with
	 */
	Result rpcnet(Path key, String address, String arguments) throws Exception {
		// Certificates do not contain the addresses of pods
		String options = address.equals(DIRECTORS) ? arguments : arguments + " --verify-host-names=false";
		return run(
				"%s -XX:TieredStopAtLevel=1 -jar %s %s --to %s --ca %5$s/ca.crt --certificate %5$s/tls.crt --key %5$s/tls.key"
					.formatted(JAVA, PROJECT.resolve("rpcnet-cli/target/rpcnet"), options, address, key));
	}

	/**
	 * Follow the runbook for a compromised key.
	 * @return the compromised key
	 */
	Path revokeKeyOf(String deployment, String secret) throws Exception {
		Path stolen = copyOfSecret(secret);
		assertThat(rpcnet(stolen, DIRECTORS, "describe").out()).contains("text.Analyzer");
		assertThat(sh(Script.ofGuide("kubernetes-runbooks.sh", "stolen").replace("rpcnet-worker", deployment)))
			.endsWith("serial=%s is revoked in the namespace rpcnet".formatted(serial(stolen)));
		return stolen;
	}

	/**
	 * Assert that every pod accepts the caller's key, and rejects these keys.
	 */
	void assertRejected(Path... keys) throws Exception {
		Path valid = copyOfSecret("caller");
		for (String address : kubectl("get pods -o 'jsonpath={.items[*].status.podIP}'").split(" ")) {
			succeed(() -> rpcnet(valid, address + ":8080", "describe"));
			for (Path key : keys) {
				Result result = rpcnet(key, address + ":8080", "describe");
				assertThat(result.status()).as(result.out()).isOne();
				assertThat(result.err()).contains("certificate");
			}
		}
	}

}
