package io.rpcnet.internal.contract;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * Detects a caller whose interface has the right route, but another meaning.
 * <p>
 * A typed client sends three hashes in one {@code long}. From the highest bits, they are
 * those of the qualified name of an unnamed interface, of the sorted parameter names, and
 * of the names in order. A hash of 0 is not compared. An instance is the server's side of
 * one method, and compares without allocating.
 */
public final class CallerSignature {

	private static final int TYPE_BITS = 20;

	private static final int NAMES_BITS = 24;

	private static final int ORDER_BITS = 20;

	private static final int PARAMETER_BITS = NAMES_BITS + ORDER_BITS;

	private final long type;

	private final List<String> names;

	/**
	 * The hashes of the first two or more parameters, because an older caller has fewer.
	 */
	private final long[] prefixes;

	/**
	 * Prepare the comparisons for an exported method.
	 * @param contract the interface or class of the contract
	 */
	public CallerSignature(Class<?> contract, ContractMethod method) {
		this.type = typeHash(contract);
		this.names = names(method);
		this.prefixes = new long[Math.max(0, this.names.size() - 1)];
		for (int i = 0; i < this.prefixes.length; i++) {
			this.prefixes[i] = parameterHashes(this.names.subList(0, i + 2));
		}
	}

	/** Return what a typed client sends, which is 0 if there is nothing to compare. */
	public static long of(Class<?> contract, ContractMethod method) {
		List<String> names = names(method);
		return (typeHash(contract) << PARAMETER_BITS) | ((names.size() > 1) ? parameterHashes(names) : 0);
	}

	// A class has the names of all parameters, or of none
	private static List<String> names(ContractMethod method) {
		return method.values().stream().map(ContractMethod.Parameter::name).filter(Objects::nonNull).toList();
	}

	private static long typeHash(Class<?> contract) {
		return Contract.isNamed(contract) ? 0 : hash(contract.getName(), TYPE_BITS);
	}

	private static long parameterHashes(List<String> names) {
		return (hash(String.join(",", names.stream().sorted().toList()), NAMES_BITS) << ORDER_BITS)
				| hash(String.join(",", names), ORDER_BITS);
	}

	private static long hash(String text, int bits) {
		CRC32 checksum = new CRC32();
		checksum.update(text.getBytes(StandardCharsets.UTF_8));
		return Math.max(1, lowest(checksum.getValue(), bits));
	}

	private static long lowest(long value, int bits) {
		return value & ((1L << bits) - 1);
	}

	/** Return whether both sides have unnamed types that share only their simple name. */
	public boolean isOtherInterface(long sent) {
		long other = sent >>> PARAMETER_BITS;
		return other != 0 && this.type != 0 && other != this.type;
	}

	/**
	 * Compare the order of the caller's parameters.
	 * @return the server's order if the caller has the same names in another, or else
	 * null
	 */
	public @Nullable List<String> expectedOrder(long sent) {
		long other = lowest(sent, PARAMETER_BITS);
		if (lowest(other, ORDER_BITS) != 0) {
			for (long own : this.prefixes) {
				if (own >>> ORDER_BITS == other >>> ORDER_BITS) {
					return (own != other) ? this.names : null;
				}
			}
		}
		return null;
	}

}
