package io.rpcnet.sample.director;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.sample.director.Analyzer.Team;
import io.rpcnet.sample.director.text.Progress;
import io.rpcnet.sample.director.text.Report;
import io.rpcnet.sample.director.text.Submission;

/**
 * Submits the files that its arguments name to a director, and prints results on standard
 * output and everything else on standard error.
 * <p>
 * Options: {@code --directors=N} and {@code --workers=N} are waited for;
 * {@code --encoding=NAME} is that of files without a byte-order mark, by default UTF-8;
 * {@code --json} prints JSON instead of tables; {@code --terminal} draws progress in
 * place.
 * <p>
 * The client submits a file again if the director fails during the analysis.
 */
@Component
@Profile("client")
class AnalyzerClient implements ApplicationRunner, ExitCodeGenerator {

	private static final Duration CLUSTER_TIMEOUT = Duration.ofSeconds(60);

	private static final int ATTEMPTS = 5;

	private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

	private final PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);

	private final Analyzer analyzer;

	private final @Nullable NodeRegistry nodes;

	private int exitCode;

	AnalyzerClient(Analyzer analyzer, ObjectProvider<NodeRegistry> nodes) {
		this.analyzer = analyzer;
		this.nodes = nodes.getIfAvailable();
	}

	@Override
	public int getExitCode() {
		return this.exitCode;
	}

	@Override
	public void run(ApplicationArguments arguments) throws InterruptedException {
		try {
			arguments.getNonOptionArgs().forEach(this::checkReadable);
			Charset encoding = encoding(value(arguments, "encoding", "UTF-8"));
			awaitCluster(number(arguments, "directors"), number(arguments, "workers"));
			for (String file : arguments.getNonOptionArgs()) {
				Report report = submit(file, encoding, arguments.containsOption("terminal"));
				this.out.println(arguments.containsOption("json") ? report.json() : report.table());
			}
		}
		catch (RpcException | IllegalArgumentException ex) {
			this.err.println("demo: " + ex.getMessage());
			this.exitCode = 1;
		}
	}

	private void checkReadable(String file) {
		Path path = Path.of(file);
		if (Files.isDirectory(path) || !Files.isReadable(path)) {
			throw new IllegalArgumentException("'" + file + "' is not a file that can be read");
		}
	}

	private int number(ApplicationArguments arguments, String option) {
		return Integer.parseInt(value(arguments, option, "1"));
	}

	private String value(ApplicationArguments arguments, String option, String otherwise) {
		List<String> values = arguments.getOptionValues(option);
		return (values != null) ? values.get(0) : otherwise;
	}

	private Charset encoding(String name) {
		try {
			return Charset.forName(name);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("Java does not support the encoding '" + name
					+ "'; examples are windows-1252, ISO-8859-15, UTF-16LE and Shift_JIS", ex);
		}
	}

	private void awaitCluster(int directors, int workers) throws InterruptedException {
		long deadline = System.nanoTime() + CLUSTER_TIMEOUT.toNanos();
		while (!isComplete(directors, workers)) {
			if (System.nanoTime() > deadline) {
				throw new RpcException(RpcStatus.UNAVAILABLE,
						"After %d s, not all of %d directors see all of %d workers; directors found: %s"
							.formatted(CLUSTER_TIMEOUT.toSeconds(), directors, workers, directors()));
			}
			TimeUnit.MILLISECONDS.sleep(100);
		}
	}

	private boolean isComplete(int directors, int workers) {
		if (this.nodes == null) {
			return seenBy(null) >= workers;
		}
		List<String> labels = directors();
		return labels.size() >= directors && labels.stream().allMatch((label) -> seenBy(label) >= workers);
	}

	private List<String> directors() {
		return (this.nodes == null) ? List.of()
				: this.nodes.all()
					.stream()
					.filter((node) -> node.role() == NodeRole.DIRECTOR)
					.map(Node::label)
					.toList();
	}

	private int seenBy(@Nullable String director) {
		try {
			Team team = this.analyzer.workers((director != null) ? RpcContext.ofTags(Map.of("node", director)) : null)
				.block();
			return (team != null) ? team.workers().size() : 0;
		}
		catch (RpcException ex) {
			// Not reachable yet; awaitCluster() says so when that lasts.
			return 0;
		}
	}

	// RpcNet cannot retry a channel once a director has started to consume the caller's
	// stream. Only this client can read the file again from the start.
	private Report submit(String file, Charset encoding, boolean terminal) throws InterruptedException {
		for (int attempt = 1;; attempt++) {
			try {
				return new Submission(file, encoding, this.err, terminal).run(this::analyze);
			}
			catch (RpcException ex) {
				boolean gone = ex.status() == RpcStatus.ABORTED || ex.status() == RpcStatus.UNAVAILABLE;
				// A pipe cannot be read again
				if (!gone || attempt == ATTEMPTS || !Files.isRegularFile(Path.of(file))) {
					throw ex;
				}
				this.err.println("demo: lost the director, submitting '" + file + "' again");
			}
		}
	}

	private Flux<Progress> analyze(Flux<byte[]> document) {
		// A channel opens with its first item: an empty piece opens it without waiting
		// for a slow pipe
		return this.analyzer.analyze(document.startWith(new byte[0]));
	}

}
