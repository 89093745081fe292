package io.rpcnet.internal.contract;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * Detects a caller whose interface has the right route, but another meaning.
 * <p>
 * A typed client sends a hash of the qualified name of an unnamed interface, and a hash
 * of each parameter name. An instance is the server's side of one method, and compares
 * without allocating.
 *
 * @see "The page 'Wire protocol' of the guide"
 */
public final class CallerSignature {

	private static final int TYPE_BITS = 20;

	/** The hash of the interface is in the highest bits, and the others are ignored. */
	private static final int TYPE_SHIFT = Long.SIZE - TYPE_BITS;

	/** The length of 24 bits in Base64. */
	private static final int NAME_LENGTH = 4;

	/** As many hashes fit into a routing tag. */
	private static final int MAX_SENT_NAMES = 63;

	private final long type;

	private final List<String> names;

	private final String hashes;

	/**
	 * Prepare the comparisons for an exported method.
	 * @param contract the interface or class of the contract
	 */
	public CallerSignature(Class<?> contract, ContractMethod method) {
		this.type = ofType(contract);
		this.names = names(method);
		this.hashes = hashes(this.names.stream());
	}

	/** Return what a typed client sends for its interface, which is 0 if it is named. */
	public static long ofType(Class<?> contract) {
		return Contract.isNamed(contract) ? 0
				: Math.max(1, checksum(contract.getName()) % (1L << TYPE_BITS)) << TYPE_SHIFT;
	}

	/** Return what a typed client sends for its parameters, which may be empty. */
	public static String ofParameters(ContractMethod method) {
		return ofParameters(names(method));
	}

	/** Return what a caller sends for parameters with these names. */
	public static String ofParameters(List<String> names) {
		return hashes(names.stream().limit(MAX_SENT_NAMES));
	}

	// A class has the names of all parameters, or of none
	private static List<String> names(ContractMethod method) {
		return method.values().stream().map(ContractMethod.Parameter::name).filter(Objects::nonNull).toList();
	}

	private static String hashes(Stream<String> names) {
		ByteArrayOutputStream hashes = new ByteArrayOutputStream();
		names.forEach(
				(name) -> hashes.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum(name)).array(), 1, 3));
		return Base64.getUrlEncoder().encodeToString(hashes.toByteArray());
	}

	private static long checksum(String text) {
		CRC32 checksum = new CRC32();
		checksum.update(text.getBytes(StandardCharsets.UTF_8));
		return checksum.getValue();
	}

	/** Return the names of the server's parameters, or none if they are unknown. */
	public List<String> names() {
		return this.names;
	}

	/** Return the hashes of these names. */
	public String hashes() {
		return this.hashes;
	}

	/** Return whether both sides have unnamed types that share only their simple name. */
	public boolean isOtherInterface(long sent) {
		long other = sent >>> TYPE_SHIFT;
		return other != 0 && this.type != 0 && other != this.type >>> TYPE_SHIFT;
	}

	/**
	 * Find a parameter that the caller has at another position. A name that the server
	 * does not have is that of a renamed or appended parameter.
	 * @param sent the hashes of the caller's names
	 * @return the name of the first such parameter, or null if there is none
	 */
	public @Nullable String findMoved(String sent) {
		if (this.hashes.startsWith(sent)) {
			return null;
		}
		for (int other = 0; other < sent.length(); other += NAME_LENGTH) {
			if (!this.hashes.regionMatches(other, sent, other, NAME_LENGTH)) {
				for (int own = 0; own < this.hashes.length(); own += NAME_LENGTH) {
					if (this.hashes.regionMatches(own, sent, other, NAME_LENGTH)) {
						return this.names.get(own / NAME_LENGTH);
					}
				}
			}
		}
		return null;
	}

}
