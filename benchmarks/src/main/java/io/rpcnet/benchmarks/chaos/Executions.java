package io.rpcnet.benchmarks.chaos;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The ids of the calls that a worker has begun to execute, in a file.
 */
final class Executions {

	private static final String SUFFIX = ".executions";

	private final OutputStream file;

	/**
	 * Open the record of a worker, and continue it if there is one.
	 * @param directory the folder with the files of all workers
	 * @param label the label of the worker
	 * @throws IOException if it cannot be written
	 */
	Executions(Path directory, String label) throws IOException {
		this.file = new FileOutputStream(directory.resolve(label + SUFFIX).toFile(), true);
	}

	/**
	 * Record an execution. Nothing is buffered in this process, so SIGKILL loses none.
	 * @param id the id of the call
	 */
	void add(int id) {
		try {
			this.file.write((id + "\n").getBytes(StandardCharsets.US_ASCII));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Count the executions of each call.
	 * @param directory the folder with the files of all workers
	 * @return the number of executions by the id of the call
	 * @throws IOException if a file cannot be read
	 */
	static Map<Integer, Integer> count(Path directory) throws IOException {
		Map<Integer, Integer> counts = new HashMap<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
			for (Path file : files) {
				Files.readAllLines(file).forEach((id) -> counts.merge(Integer.valueOf(id), 1, Integer::sum));
			}
		}
		return counts;
	}

}
