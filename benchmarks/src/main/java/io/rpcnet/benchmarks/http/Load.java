package io.rpcnet.benchmarks.http;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Sample;

/**
 * A closed loop of requests to one path.
 *
 * @param server the JVM of the server
 * @param port its HTTP port
 * @param path the path of the requests
 * @param connections the number of connections, each with one request in flight
 */
record Load(Jvm server, int port, String path, int connections) {

	/** Return the CPU time of the server for one call, in microseconds. */
	double run(Duration duration) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(this.connections);
		try {
			long before = cpuNanos();
			long end = System.nanoTime() + duration.toNanos();
			Callable<Long> caller = () -> callUntil(end);
			long calls = 0;
			for (Future<Long> made : threads.invokeAll(Collections.nCopies(this.connections, caller))) {
				calls += made.get();
			}
			return (cpuNanos() - before) / 1e3 / calls;
		}
		finally {
			threads.shutdownNow();
		}
	}

	private long cpuNanos() throws IOException {
		return this.server.ask("sample", Sample.class).cpuNanos();
	}

	private long callUntil(long end) throws IOException {
		try (HttpConnection connection = new HttpConnection(this.port, this.path)) {
			long calls = 0;
			while (System.nanoTime() - end < 0) {
				connection.call();
				calls++;
			}
			return calls;
		}
	}

}
