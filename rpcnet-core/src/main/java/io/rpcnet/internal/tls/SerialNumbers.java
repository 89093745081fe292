package io.rpcnet.internal.tls;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.io.Resource;
import org.springframework.util.unit.DataSize;

import io.rpcnet.internal.settings.TextFiles;

/**
 * Parses the serial numbers in {@code rpcnet.certificates.revoked} and in the files that
 * it names. The total size of the files is limited. Time and memory are proportional to
 * it.
 */
final class SerialNumbers {

	/**
	 * Enough for 200,000 serial numbers of the maximum length. For comparison, the
	 * revocation list of the public CA GlobalSign had 4.7 MB after Heartbleed, when all
	 * customers of CloudFlare got new certificates.
	 */
	static final DataSize MAX_FILE_SIZE = DataSize.ofMegabytes(8);

	/** The formats of 'openssl x509 -serial', browsers and our endpoint. */
	private static final Pattern FORM = Pattern
		.compile("(?i)(?:serial(?: number)?\\s*[=:]\\s*)?(?:0x)?(\\p{XDigit}++(?:[: ]\\p{XDigit}++)*+)");

	/**
	 * In characters: three times the maximum of RFC 5280, which leaves room for prefixes
	 * and separators.
	 */
	private static final int LONGEST = 200;

	private final Set<BigInteger> numbers;

	private long bytesLeft = MAX_FILE_SIZE.toBytes();

	private @Nullable FailureAnalyzedException invalidLine;

	/**
	 * Start with the serial numbers that are not in a file.
	 */
	SerialNumbers(Collection<BigInteger> numbers) {
		this.numbers = new HashSet<>(numbers);
	}

	/**
	 * Return the serial number in a value of the property or a line of a file, or null if
	 * there is none.
	 */
	static @Nullable BigInteger parse(String text) {
		String stripped = text.strip();
		Matcher matcher = FORM.matcher((stripped.length() <= LONGEST) ? stripped : "");
		return matcher.matches() ? new BigInteger(matcher.group(1).replaceAll("[: ]", ""), 16) : null;
	}

	/**
	 * Add the serial numbers of a file, which has one a line. Other lines are skipped,
	 * and reported by {@link #invalidLine()}.
	 * @param name the name of the file for messages
	 * @throws IOException if the file cannot be read
	 * @throws FailureAnalyzedException if the files are too large
	 */
	void add(String name, Resource file) throws IOException {
		int number = 0;
		for (String line : text(file).lines().toList()) {
			number++;
			if (!line.isBlank() && !line.strip().startsWith("#")) {
				BigInteger serial = parse(line);
				if (serial != null) {
					this.numbers.add(serial);
				}
				else if (this.invalidLine == null) {
					this.invalidLine = invalid("line %d of '%s'".formatted(number, name), line);
				}
			}
		}
	}

	private static FailureAnalyzedException invalid(String place, String line) {
		if (TextFiles.isGarbled(line)) {
			return unusable(place + " is not UTF-8 text.", "Save the file as UTF-8.");
		}
		return unusable(place + " is not a serial number.",
				"Write one serial number per line, in hexadecimal, as 'openssl x509 -noout -serial' prints them. "
						+ "A comment must be on a separate line that starts with '#'.");
	}

	private String text(Resource file) throws IOException {
		byte[] content;
		try (InputStream in = file.getInputStream()) {
			content = in.readNBytes((int) this.bytesLeft + 1);
		}
		this.bytesLeft -= content.length;
		if (this.bytesLeft < 0) {
			throw unusable("its files are larger than %d MB in total.".formatted(MAX_FILE_SIZE.toMegabytes()),
					"Remove expired certificates, which are rejected anyway. If too many revoked "
							+ "certificates remain, replace the certificate authority (CA) that issued them.");
		}
		return TextFiles.decode(content);
	}

	/**
	 * Return the exception for an invalid value of the property.
	 */
	static FailureAnalyzedException unusable(String problem, String action) {
		return new FailureAnalyzedException(
				"The property 'rpcnet.certificates.revoked' cannot be used: %s".formatted(problem), action);
	}

	/**
	 * Return the failure for the first line that is not a serial number, or null.
	 */
	@Nullable FailureAnalyzedException invalidLine() {
		return this.invalidLine;
	}

	Set<BigInteger> all() {
		return this.numbers;
	}

}
