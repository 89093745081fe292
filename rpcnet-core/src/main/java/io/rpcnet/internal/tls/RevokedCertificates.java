package io.rpcnet.internal.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import reactor.core.Disposable;

import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.tls.RpcCertificates;

/**
 * The serial numbers in {@code rpcnet.certificates.revoked}. Certificates with one of
 * them are rejected, whichever CA has signed them. Thread-safe.
 */
final class RevokedCertificates {

	private static final Logger logger = LoggerFactory.getLogger(RpcCertificates.class);

	/** Marks a file that may be missing, as in {@code spring.config.import}. */
	private static final String OPTIONAL = "optional:";

	/** Between two checks of the files, in milliseconds. */
	private static final long INTERVAL = 500;

	/** The most serial numbers in one warning. */
	private static final int MAX_NAMED = 20;

	private final Set<BigInteger> listed = new HashSet<>();

	private final Map<String, Resource> files = new HashMap<>();

	private volatile Set<BigInteger> all;

	/** The state of the files when they were last read, successfully or not. */
	private List<FileState> lastRead;

	private @Nullable String problem;

	/**
	 * Read the serial numbers.
	 * @param settings serial numbers, and locations of files with serial numbers
	 * @throws FailureAnalyzedException if a value is neither, or a file cannot be read or
	 * is too large
	 */
	RevokedCertificates(List<String> settings, ResourceLoader resources) {
		for (String setting : settings) {
			BigInteger serial = SerialNumbers.parse(setting);
			if (serial != null) {
				this.listed.add(serial);
			}
			else {
				this.files.put(setting, resources.getResource(setting.replaceFirst("^" + OPTIONAL, "")));
			}
		}
		try {
			this.lastRead = fileStates();
			SerialNumbers numbers = read();
			FailureAnalyzedException invalid = numbers.invalidLine();
			if (invalid != null) {
				throw invalid;
			}
			this.all = numbers.all();
		}
		catch (IOException ex) {
			throw unreadable(ex);
		}
	}

	private static FailureAnalyzedException unreadable(IOException cause) {
		FailureAnalyzedException failure = SerialNumbers.unusable(cause.getMessage() + ".",
				"Use serial numbers in hexadecimal, as 'openssl x509 -noout -serial' prints them, or files with one serial number per line, such as 'file:/etc/rpcnet/revoked'.");
		failure.initCause(cause);
		return failure;
	}

	private SerialNumbers read() throws IOException {
		SerialNumbers numbers = new SerialNumbers(this.listed);
		for (Map.Entry<String, Resource> file : this.files.entrySet()) {
			if (!isMissing(file)) {
				numbers.add(file.getKey(), file.getValue());
			}
		}
		return numbers;
	}

	private static boolean isMissing(Map.Entry<String, Resource> file) {
		return file.getKey().startsWith(OPTIONAL) && !file.getValue().exists();
	}

	boolean isEmpty() {
		return this.listed.isEmpty() && this.files.isEmpty();
	}

	/**
	 * Start to check the files for changes.
	 * @param changed runs when the serial numbers have changed
	 * @return stops the checks; null if there are no files
	 */
	@Nullable Disposable follow(Runnable changed) {
		return this.files.isEmpty() ? null : RpcScheduler.BACKGROUND.get().schedulePeriodically(() -> {
			if (refresh()) {
				changed.run();
			}
		}, INTERVAL, INTERVAL, TimeUnit.MILLISECONDS);
	}

	/**
	 * Read the files again if one has changed. If they cannot be read, the old serial
	 * numbers stay in use.
	 * @return whether the serial numbers have changed
	 */
	boolean refresh() {
		try {
			List<FileState> now = fileStates();
			if (now.equals(this.lastRead)) {
				return false;
			}
			this.lastRead = now;
			Set<BigInteger> before = this.all;
			this.all = merged(read());
			this.problem = null;
			logger.info("Reloaded 'rpcnet.certificates.revoked'. Revoked certificates: {}", this.all.size());
			warnOfRemoved(before);
			return !this.all.equals(before);
		}
		catch (IOException ex) {
			// Forces another attempt soon, even if the files do not change
			this.lastRead = List.of();
			warn(unreadable(ex));
		}
		catch (FailureAnalyzedException ex) {
			warn(ex);
		}
		return false;
	}

	// A mistyped line must neither block later revocations nor undo an earlier one
	private Set<BigInteger> merged(SerialNumbers numbers) {
		FailureAnalyzedException invalid = numbers.invalidLine();
		if (invalid == null) {
			return numbers.all();
		}
		logger.warn("{} The other lines are added to the previous list, but the application would fail to start. {}",
				invalid.analysis().getDescription(), invalid.analysis().getAction());
		Set<BigInteger> merged = new HashSet<>(this.all);
		merged.addAll(numbers.all());
		return merged;
	}

	// Overwriting a file instead of appending to it makes a stolen key work again
	private void warnOfRemoved(Set<BigInteger> before) {
		List<BigInteger> removed = before.stream().filter((serial) -> !this.all.contains(serial)).sorted().toList();
		if (!removed.isEmpty()) {
			String named = removed.stream()
				.limit(MAX_NAMED)
				.map((serial) -> serial.toString(16))
				.collect(Collectors.joining(", "));
			logger.warn(
					"Serial numbers were removed from 'rpcnet.certificates.revoked', so these certificates are "
							+ "no longer revoked: {}{}. Add them again, unless they have expired",
					named, (removed.size() > MAX_NAMED) ? " and %d more".formatted(removed.size() - MAX_NAMED) : "");
		}
	}

	private void warn(FailureAnalyzedException failure) {
		String description = failure.analysis().getDescription();
		if (!description.equals(this.problem)) {
			this.problem = description;
			logger.warn("{} The previous list stays in use. {}", description, failure.analysis().getAction());
		}
	}

	private List<FileState> fileStates() throws IOException {
		List<FileState> states = new ArrayList<>();
		for (Map.Entry<String, Resource> entry : this.files.entrySet()) {
			Resource file = entry.getValue();
			states.add(isMissing(entry) ? FileState.MISSING
					: new FileState(file.lastModified(), file.isFile() ? file.contentLength() : 0));
		}
		return states;
	}

	/**
	 * Check a peer's certificates, including those of its CAs.
	 * @throws RevokedCertificateException if one is revoked
	 */
	void check(X509Certificate[] chain) throws RevokedCertificateException {
		for (X509Certificate certificate : chain) {
			if (this.all.contains(certificate.getSerialNumber())) {
				throw new RevokedCertificateException(certificate.getSerialNumber().toString(16));
			}
		}
	}

	/**
	 * The state of a file, to detect changes. The time alone is not enough: two changes
	 * in quick succession have the same.
	 *
	 * @param modified the time of the last change
	 * @param length the length in bytes, or 0 for a resource that is not a file
	 */
	private record FileState(long modified, long length) {

		private static final FileState MISSING = new FileState(0, -1);

	}

}
