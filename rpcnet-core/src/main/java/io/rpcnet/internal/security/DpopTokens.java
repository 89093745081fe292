package io.rpcnet.internal.security;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Recognizes tokens that are bound to a key of their client.
 *
 * @see "RFC 9449, section 6.1"
 */
public final class DpopTokens {

	private DpopTokens() {
	}

	/**
	 * Return whether a token claims to be bound. It need not be verified, because
	 * removing the claim would break its signature.
	 */
	public static boolean isBound(@Nullable BearerToken token) {
		String[] parts = (token != null) ? token.reveal().split("\\.", 3) : new String[0];
		try {
			String claims = (parts.length == 3)
					? new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8) : "";
			// Most tokens need not be parsed
			return claims.contains("jkt") && isBound(JsonMapper.shared().readValue(claims, Map.class));
		}
		catch (IllegalArgumentException | JacksonException ex) {
			// Not a signed JWT
			return false;
		}
	}

	static boolean isBound(@Nullable Map<?, ?> claims) {
		return claims != null && claims.get("cnf") instanceof Map<?, ?> proofs
				&& proofs.get("jkt") instanceof String key && !key.isBlank();
	}

	/** Return the failure of a call that has a bound token, but no proof. */
	public static RpcException withoutProof() {
		return new MissingProofException();
	}

	/** Return whether a failure is that of {@link #withoutProof()}. */
	public static boolean lacksProof(RpcException failure) {
		return failure instanceof MissingProofException;
	}

	private static final class MissingProofException extends RpcException {

		private MissingProofException() {
			super(RpcStatus.UNAUTHENTICATED,
					"The token is bound to a key (DPoP), but the call has no verified proof of that key. "
							+ "A relayed token has none: to accept it, set '%s.dpop-without-proof' to 'rpc-only' on the called node, or on the director of an attached worker."
								.formatted(SecurityKeys.PREFIX));
		}

	}

}
