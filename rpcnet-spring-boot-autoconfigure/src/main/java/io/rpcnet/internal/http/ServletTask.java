package io.rpcnet.internal.http;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Reads or writes on one thread at a time, whichever threads request it. After a failure,
 * it never runs again. Thread-safe.
 */
final class ServletTask {

	private final Executor executor;

	private final Work work;

	private final Consumer<Exception> onFailure;

	private final AtomicInteger requests = new AtomicInteger();

	ServletTask(Executor executor, Work work, Consumer<Exception> onFailure) {
		this.executor = executor;
		this.work = work;
		this.onFailure = onFailure;
	}

	/** Run the work, or run it once more if it is running. */
	void request() {
		if (this.requests.getAndIncrement() != 0) {
			return;
		}
		try {
			this.executor.execute(this::run);
		}
		catch (RuntimeException ex) {
			this.onFailure.accept(ex);
		}
	}

	private void run() {
		try {
			do {
				this.requests.set(1);
				this.work.run();
			}
			while (!this.requests.compareAndSet(1, 0));
		}
		catch (IOException | RuntimeException ex) {
			this.onFailure.accept(ex);
		}
	}

	interface Work {

		void run() throws IOException;

	}

}
