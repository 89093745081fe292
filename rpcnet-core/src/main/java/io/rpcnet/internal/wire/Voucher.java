package io.rpcnet.internal.wire;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * The result of verifying a token, which a director sends to an attached worker instead
 * of the token. Encoded as {@code application/x-www-form-urlencoded}.
 *
 * @param name the name of the caller, which may be empty
 * @param authorities its Spring Security authorities, each of which is also a permission
 * @param permissions its other permissions
 * @param origin the issuer and audiences of a JWT, or null if they are unknown
 * @param rejection why the token was rejected, or null if it is valid
 */
public record Voucher(String name, List<String> authorities, List<String> permissions, @Nullable Origin origin,
		@Nullable Rejection rejection) {

	/**
	 * The MIME type of the metadata entry.
	 */
	public static final String MIME_TYPE = "message/x.rpcnet.voucher.v0";

	/**
	 * The maximum size of the entry in bytes, which is four times that of a token.
	 */
	public static final int MAX_BYTES = 64 * 1024;

	public Voucher {
		authorities = List.copyOf(authorities);
		permissions = List.copyOf(permissions);
	}

	/**
	 * Create the voucher of a director that cannot verify tokens.
	 * @param reason the message for the caller, which must not contain the token
	 */
	public static Voucher rejected(RpcStatus status, String reason) {
		return rejected(new Rejection(status, reason, false));
	}

	/** Create the voucher of a token that was rejected, or could not be verified. */
	public static Voucher rejected(Rejection rejection) {
		return new Voucher("", List.of(), List.of(), null, rejection);
	}

	/**
	 * Return the content of the metadata entry.
	 * @return ASCII text; a rejection if this voucher would exceed {@link #MAX_BYTES}
	 */
	public String encode() {
		StringJoiner fields = new StringJoiner("&");
		if (this.rejection != null) {
			fields.add(field("status", this.rejection.status().name())).add(field("reason", this.rejection.reason()));
			if (this.rejection.ofIssuer()) {
				fields.add(field("undecided", "true"));
			}
		}
		else {
			fields.add(field("name", this.name));
			this.authorities.forEach((authority) -> fields.add(field("authority", authority)));
			this.permissions.forEach((permission) -> fields.add(field("permission", permission)));
			if (this.origin != null) {
				fields.add(field("issuer", this.origin.issuer()));
				this.origin.audiences().forEach((audience) -> fields.add(field("audience", audience)));
			}
		}
		if (fields.length() <= MAX_BYTES) {
			return fields.toString();
		}
		return rejected(new Rejection(RpcStatus.UNAUTHENTICATED,
				"The name and permissions of the caller exceed %d bytes: send a token with fewer permissions."
					.formatted(MAX_BYTES),
				true))
			.encode();
	}

	private static String field(String key, String value) {
		return key + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
	}

	/**
	 * Read the content of a metadata entry. Ignores unknown fields and blank authorities.
	 * @throws RpcException with INVALID_ARGUMENT if the content is malformed
	 */
	public static Voucher decode(String content) {
		String name = null;
		String issuer = null;
		RpcStatus status = null;
		boolean ofIssuer = false;
		String reason = "The director rejected the token.";
		List<String> authorities = new ArrayList<>();
		List<String> permissions = new ArrayList<>();
		List<String> audiences = new ArrayList<>();
		for (String field : content.split("&")) {
			int start = field.indexOf('=') + 1;
			String value = unescape(field.substring(start));
			switch (field.substring(0, start)) {
				case "name=" -> name = value;
				case "authority=" -> authorities.add(value);
				case "permission=" -> permissions.add(value);
				case "issuer=" -> issuer = value;
				case "audience=" -> audiences.add(value);
				case "status=" -> status = status(value);
				case "reason=" -> reason = value;
				case "undecided=" -> ofIssuer = Boolean.parseBoolean(value);
				default -> {
					// A field of a later version
				}
			}
		}
		if (status != null) {
			return rejected(new Rejection(status, reason, ofIssuer));
		}
		if (name == null) {
			throw malformed();
		}
		authorities.removeIf(String::isBlank);
		return new Voucher(name, authorities, permissions, (issuer != null) ? new Origin(issuer, audiences) : null,
				null);
	}

	private static String unescape(String value) {
		try {
			return URLDecoder.decode(value, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			throw malformed();
		}
	}

	private static RpcStatus status(String name) {
		return Arrays.stream(RpcStatus.values())
			.filter((status) -> status.name().equals(name))
			.findFirst()
			.orElse(RpcStatus.UNAUTHENTICATED);
	}

	private static RpcException malformed() {
		return new RpcException(RpcStatus.INVALID_ARGUMENT,
				"The entry %s is malformed: expected URL-encoded fields with a name or a status.".formatted(MIME_TYPE));
	}

	/**
	 * The claims that an attached worker compares with its own properties.
	 *
	 * @param issuer the {@code iss} claim, or an empty string
	 * @param audiences the {@code aud} claim
	 */
	public record Origin(String issuer, List<String> audiences) {

	}

	/**
	 * The failure of the calls with a token.
	 *
	 * @param status the status
	 * @param reason the message
	 * @param ofIssuer whether the director has an issuer. Otherwise, only calls that
	 * require authentication fail. Its field is named {@code undecided}
	 */
	public record Rejection(RpcStatus status, String reason, boolean ofIssuer) {

	}

}
