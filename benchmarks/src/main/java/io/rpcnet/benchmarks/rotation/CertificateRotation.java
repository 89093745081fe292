package io.rpcnet.benchmarks.rotation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.pkitesting.X509Bundle;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.ClusterCalls;
import io.rpcnet.benchmarks.harness.Failures;
import io.rpcnet.benchmarks.harness.LocalCluster;
import io.rpcnet.benchmarks.harness.NodeProcess;
import io.rpcnet.benchmarks.harness.OpenLoop;
import io.rpcnet.benchmarks.harness.SampleCalls;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Replaces the authority of a cluster of the samples by new files alone, while it is
 * called, and counts the calls that fail.
 *
 * @since 0.1.0
 */
public final class CertificateRotation extends Tool {

	private static final int DIRECTORS = 1;

	private static final int WORKERS = 3;

	private static final Duration JOINING = Duration.ofSeconds(60);

	private static final Duration WARM_UP = Duration.ofSeconds(10);

	private static final Duration DEADLINE = Duration.ofSeconds(10);

	/** In which the connections of the old authority end, and some more. */
	private static final Duration AFTERWARDS = Duration.ofSeconds(35);

	/** What a node says when it uses new files. */
	private static final String TAKEN = "New connections use the updated certificates";

	private static final String LOAD = "load";

	private final int perSecond;

	private final Path director;

	private final Path worker;

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private final Failures failures = new Failures();

	private volatile String step = "nothing";

	private volatile boolean over;

	private CertificateRotation(Arguments given) {
		super("certificate-rotation");
		this.perSecond = given.number("--rate", 100_000, 600);
		this.director = Path.of(given.text("--director", "sample-director.jar"));
		this.worker = Path.of(given.text("--worker", "sample-worker.jar"));
		this.json = Path.of(given.text("--json", "certificate-rotation.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/certificate-rotation}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("certificate-rotation", arguments, (given) -> new CertificateRotation(
				new Arguments(given, Set.of(), Set.of("--rate", "--director", "--worker", "--json"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		System.out.println(Surroundings.head(this.root));
		X509Bundle old = Certificates.authority("CN=Old CA");
		X509Bundle successor = Certificates.authority("CN=New CA");
		try (LocalCluster cluster = new LocalCluster("certificate-rotation")) {
			add(cluster, "director", this.director, DIRECTORS);
			add(cluster, "worker", this.worker, WORKERS);
			List<String> all = new ArrayList<>(cluster.labels());
			all.add(LOAD);
			for (String member : all) {
				replace(cluster.directory().resolve(member), old, old);
			}
			cluster.start();
			try (SampleCalls calls = new SampleCalls(cluster, tls(cluster.directory().resolve(LOAD)))) {
				calls.await(cluster.labels(), JOINING);
				measure(calls, () -> {
					step(calls, cluster, all, "both authorities are trusted", old, old, successor);
					step(calls, cluster, all, "certificates are of the new one", successor, old, successor);
					step(calls, cluster, all, "the old one is no longer trusted", successor, successor);
					TimeUnit.NANOSECONDS.sleep(AFTERWARDS.toNanos());
				});
				for (NodeProcess node : cluster.nodes().values()) {
					attempt("the certificate of the old authority at " + node.label(),
							() -> node.refuses(Certificates.issue(old), successor));
				}
			}
		}
		write(this.root, this.json);
	}

	private static void add(LocalCluster cluster, String role, Path jar, int count) throws IOException {
		for (int i = 1; i <= count; i++) {
			String label = role + "-" + i;
			cluster.add(label, List.of("-jar", jar.toString()), tls(cluster.directory().resolve(label)));
		}
	}

	private static List<String> tls(Path directory) {
		String bundle = "--spring.ssl.bundle.pem.node.";
		return List.of("--rpcnet.server.ssl.bundle=node", "--spring.ssl.bundle.watch.file.quiet-period=200ms",
				bundle + "reload-on-update=true", bundle + "truststore.certificate=file:" + directory.resolve("ca.pem"),
				bundle + "keystore.certificate=file:" + directory.resolve("node.pem"),
				bundle + "keystore.private-key=file:" + directory.resolve("node-key.pem"));
	}

	private static void replace(Path directory, X509Bundle issuer, X509Bundle... trusted) throws Exception {
		Files.createDirectories(directory);
		X509Bundle node = Certificates.issue(issuer);
		write(directory.resolve("node-key.pem"), node.getPrivateKeyPEM());
		write(directory.resolve("node.pem"), node.getCertificatePathPEM());
		write(directory.resolve("ca.pem"),
				Stream.of(trusted).map(X509Bundle::getCertificatePEM).collect(Collectors.joining("\n")));
	}

	private static void write(Path file, String content) throws IOException {
		Path written = Files.writeString(file.resolveSibling("new"), content);
		Files.move(written, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
	}

	private void step(SampleCalls calls, LocalCluster cluster, List<String> all, String what, X509Bundle issuer,
			X509Bundle... trusted) throws Exception {
		this.step = what;
		long begin = System.nanoTime();
		for (String label : all) {
			NodeProcess node = cluster.nodes().get(label);
			int before = (node != null) ? node.said(TAKEN) : 0;
			replace(cluster.directory().resolve(label), issuer, trusted);
			if (node != null) {
				ClusterCalls.await(() -> node.said(TAKEN) > before, JOINING, label + " to take its new files");
			}
			else {
				calls.reload();
			}
		}
		System.out.printf("%-34s%5.1f s%n", what, (System.nanoTime() - begin) / 1e9);
	}

	private void measure(SampleCalls calls, Step rotation) throws Exception {
		new OpenLoop(calls::count).run(this.perSecond, WARM_UP, DEADLINE, this::outcome);
		this.failures.clear();
		Thread steps = new Thread(() -> {
			attempt("the rotation", rotation);
			this.over = true;
		}, "rotation");
		steps.start();
		OpenLoop.Result result = new OpenLoop(calls::count).run(this.perSecond, (nanos) -> !this.over, DEADLINE,
				this::outcome);
		steps.join();
		this.root.put("calls", result.begun());
		this.root.put("failed", result.failed());
		System.out.printf("%n%d calls, %d failed%n", result.begun(), result.failed());
		this.failures.print();
		if (result.failed() > 0) {
			problem(result.failed() + " calls failed");
		}
	}

	private OpenLoop.Outcome outcome(Throwable failure) {
		this.failures.add(this.step, failure);
		return OpenLoop.Outcome.FAILED;
	}

}
