package io.rpcnet.sample.director.text;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One submission of a file: streams the file to an analyzer and prints the progress.
 */
public final class Submission {

	private static final Duration PROGRESS_PERIOD = Duration.ofMillis(500);

	private final long start = System.nanoTime();

	private final String file;

	private final TextFile text;

	private final PrintStream err;

	private final boolean terminal;

	private volatile Progress latest = new Progress(0, 0, 0, 0, Map.of(), null);

	/**
	 * Create a submission.
	 * @param file the path of the file
	 * @param encoding the encoding of the file
	 * @param err the stream for progress
	 * @param terminal whether each progress line overwrites the previous line
	 */
	public Submission(String file, Charset encoding, PrintStream err, boolean terminal) {
		this.file = file;
		this.text = new TextFile(Path.of(file), encoding);
		this.err = err;
		this.terminal = terminal;
	}

	/**
	 * Submit the file and wait for the result. Rethrows the error of the file or of the
	 * analyzer.
	 */
	public Report run(Function<Flux<byte[]>, Flux<Progress>> analyzer) throws InterruptedException {
		CompletableFuture<@Nullable Progress> last = analyzer.apply(this.text.pieces())
			.doOnNext((progress) -> this.latest = progress)
			.last()
			.toFuture();
		do {
			print(report());
		}
		while (!awaitDone(last));
		Report report = report();
		print(report);
		if (this.terminal) {
			this.err.println();
		}
		Mono.fromFuture(last).block();
		return report;
	}

	private Report report() {
		return new Report(this.file, this.latest, (System.nanoTime() - this.start) / 1_000_000);
	}

	private void print(Report report) {
		if (this.terminal) {
			// Back to the start of the line, no wrapping, erase what the last line left.
			this.err.print("\r\033[?7l" + report.terminalLine() + "\033[K\033[?7h");
		}
		else {
			this.err.println(report.progressLine());
		}
	}

	private boolean awaitDone(CompletableFuture<?> future) throws InterruptedException {
		try {
			future.get(PROGRESS_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
			return true;
		}
		catch (TimeoutException ex) {
			return false;
		}
		catch (ExecutionException ex) {
			return true;
		}
	}

}
