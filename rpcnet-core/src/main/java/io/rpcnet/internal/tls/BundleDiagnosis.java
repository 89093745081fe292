package io.rpcnet.internal.tls;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.netty.handler.ssl.ClientAuth;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.core.NestedExceptionUtils;

/**
 * Explains why an SSL bundle cannot be used, and how to correct it.
 *
 * @param bundle the bundle's name
 * @param property the property that names it
 * @param files reads the bundle's files
 */
record BundleDiagnosis(String bundle, String property, BundleFiles files) {

	private static final String FILES = "Check that the files of the bundle exist, can be read by this process, "
			+ "and contain a certificate chain with its private key.";

	private static final String OPTIONS = "Correct the bundle's 'options.ciphers' and 'options.enabled-protocols', or "
			+ "remove them: the defaults are TLS 1.3 and 1.2 with secure cipher suites.";

	/**
	 * Run a step that uses the bundle.
	 * @throws FailureAnalyzedException if the step fails
	 */
	<T> T explain(Supplier<T> step) {
		try {
			return step.get();
		}
		catch (NoSuchSslBundleException ex) {
			throw new FailureAnalyzedException(
					"The SSL bundle '%s', named by the property '%s', does not exist.".formatted(this.bundle,
							this.property),
					("Define it under 'spring.ssl.bundle.pem.%s' or "
							+ "'spring.ssl.bundle.jks.%s', or specify a different bundle.")
						.formatted(this.bundle, this.bundle),
					ex);
		}
		catch (FailureAnalyzedException ex) {
			// A bundle that is created on demand explains its failures itself
			throw ex;
		}
		catch (RuntimeException ex) {
			throw unusable(ex, FILES);
		}
	}

	/**
	 * Check what the bundle holds.
	 * @param clientAuth what the side asks of its clients, or null if it only connects
	 * @throws FailureAnalyzedException if every handshake would fail, or any peer would
	 * be accepted
	 */
	void check(TlsMaterial material, @Nullable ClientAuth clientAuth) {
		BundleProblem problem = new BundleCheck(this.bundle, material, this.files).find(clientAuth);
		if (problem != null) {
			throw unusable(problem);
		}
	}

	/**
	 * Explain why the TLS library has rejected the bundle.
	 */
	FailureAnalyzedException rejected(Exception cause) {
		return unusable(cause, OPTIONS);
	}

	private FailureAnalyzedException unusable(Exception cause, String action) {
		Throwable root = NestedExceptionUtils.getMostSpecificCause(cause);
		FailureAnalyzedException failure = unusable(
				new BundleProblem(root.getClass().getSimpleName() + ": " + root.getMessage(), action));
		failure.initCause(cause);
		return failure;
	}

	private FailureAnalyzedException unusable(BundleProblem problem) {
		List<BundleProblem> found = this.files.problems(this.bundle);
		List<BundleProblem> reported = found.isEmpty() ? List.of(problem) : found;
		return new FailureAnalyzedException(
				"The SSL bundle '%s', named by the property '%s', cannot be used: %s".formatted(this.bundle,
						this.property,
						reported.stream().map(BundleProblem::description).collect(Collectors.joining(" "))),
				reported.stream().map(BundleProblem::action).distinct().collect(Collectors.joining("\n")));
	}

}
