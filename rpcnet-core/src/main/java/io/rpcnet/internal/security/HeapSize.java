package io.rpcnet.internal.security;

import java.util.Collection;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;

import io.rpcnet.internal.settings.HeapReferences;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Estimates how much heap a verified token takes, based on the sizes of objects in a
 * HotSpot JVM. Objects that an application's converter adds are not counted.
 */
final class HeapSize {

	/**
	 * The objects that each token has: maps, the hash, the authentication and its caller.
	 */
	private static final int TOKEN = 500 + 200 * HeapReferences.BYTES;

	/** A string and its array, without the characters. */
	private static final int TEXT = 36 + 2 * HeapReferences.BYTES;

	/** An entry of a hash map, including its slot in the table. */
	private static final int ENTRY = 16 + 6 * HeapReferences.BYTES;

	private static final int COLLECTION = 16 + 6 * HeapReferences.BYTES;

	private static final int OTHER = 16 + 2 * HeapReferences.BYTES;

	private HeapSize() {
	}

	/**
	 * Estimate the size of a token and its voucher in bytes.
	 */
	static long of(BearerToken token, TokenVerifier.Result result, @Nullable String voucher) {
		// The caller also keeps the text of the token to relay it
		long bytes = TOKEN + 2L * token.length() + of(result.claims()) + of(result.headers());
		VerifiedToken read = result.caller();
		Authentication caller = read.authentication();
		for (GrantedAuthority granted : caller.getAuthorities()) {
			bytes += OTHER + of(granted.getAuthority());
		}
		for (String permission : read.permissions()) {
			bytes += ENTRY + of(permission);
		}
		return bytes + of(voucher);
	}

	private static long of(@Nullable Object value) {
		if (value instanceof String text) {
			return TEXT + text.length();
		}
		if (value instanceof Collection<?> several) {
			return several.stream().mapToLong((one) -> HeapReferences.BYTES + of(one)).sum() + COLLECTION;
		}
		if (value instanceof Map<?, ?> entries) {
			return entries.entrySet()
				.stream()
				.mapToLong((entry) -> ENTRY + of(entry.getKey()) + of(entry.getValue()))
				.sum() + COLLECTION;
		}
		return OTHER;
	}

}
