package io.rpcnet.internal.cluster;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import reactor.core.Disposable;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties.Startup;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Delays the start until there is another member, if {@code rpcnet.cluster.startup} asks
 * for it. A node that has only itself as a seed is the first of its cluster and does not
 * wait.
 *
 * @param settings whether to wait, and for how long
 * @param view the nodes of the cluster
 */
record StartupWait(MembershipSettings settings, ClusterView view) {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	/**
	 * Wait for another member, at most for the configured timeout.
	 * @throws FailureAnalyzedException if there is none in time and the start is to fail
	 * then
	 */
	void await(SeedJoiner joiner) {
		if (this.settings.startup() == Startup.LAZY) {
			return;
		}
		CompletableFuture<Boolean> joined = joiner.hasOthers()
			.thenCompose((others) -> others ? this.view.firstOther() : CompletableFuture.<Void>completedFuture(null))
			.thenApply((ignored) -> true)
			.toCompletableFuture();
		// Not completeOnTimeout(): the JDK's timer thread never ends, and would keep the
		// class loader of the application
		Disposable timeout = RpcScheduler.TIMERS.get()
			.schedule(() -> joined.complete(false), this.settings.startupTimeout().toMillis(), TimeUnit.MILLISECONDS);
		joined.whenComplete((result, failure) -> timeout.dispose());
		if (!waitFor(joined)) {
			giveUp(joiner.describeSeeds());
		}
	}

	// Without a timeout on get(): when a context is closed during its start, Spring
	// interrupts only threads that wait without a limit
	private static boolean waitFor(CompletableFuture<Boolean> joined) {
		try {
			return joined.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for another member of the cluster", ex);
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("Seeds cannot be resolved", ex.getCause());
		}
	}

	private void giveUp(@Nullable String seedStates) {
		if (this.settings.startup() == Startup.WAIT) {
			logger.warn(
					"No seed in 'rpcnet.cluster.seeds' {} responded within {} "
							+ "('rpcnet.cluster.startup-timeout'). This node starts alone and keeps trying to join. {}",
					this.settings.seeds(), timeout(), seedStates);
			return;
		}
		throw new FailureAnalyzedException(
				("No seed in 'rpcnet.cluster.seeds' %s responded within %s, and "
						+ "'rpcnet.cluster.startup' is 'fail-fast'.")
					.formatted(this.settings.seeds(), timeout()),
				seedStates + " Check that a node is running at one of these addresses, with the same "
						+ "'rpcnet.cluster.namespace' and a certificate from the same certificate authority "
						+ "(CA). To wait longer, increase 'rpcnet.cluster.startup-timeout'. To start without "
						+ "a seed, as the first node must, set 'rpcnet.cluster.startup' to 'wait' or 'lazy'.");
	}

	// In the notation of properties, such as 1m30s
	private String timeout() {
		return this.settings.startupTimeout().toString().substring("PT".length()).toLowerCase(Locale.ROOT);
	}

}
