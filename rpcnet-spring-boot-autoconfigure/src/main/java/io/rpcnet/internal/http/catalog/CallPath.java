package io.rpcnet.internal.http.catalog;

import java.util.List;
import java.util.regex.Pattern;

import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import io.rpcnet.internal.wire.RouteMetadata;

/**
 * The method that a request calls, as {@code {contract}/v{version}/{method}}.
 *
 * @param contract the name of the contract
 * @param version its version, from 1
 * @param method the name of the method
 */
public record CallPath(String contract, int version, String method) {

	private static final Pattern VERSION = Pattern.compile("v[1-9][0-9]{0,8}");

	/**
	 * Parse the segments after the base path.
	 * @return the path, or null if the segments name no method
	 */
	public static @Nullable CallPath parse(List<String> segments) {
		// A dot in the method would make the route name another contract
		if (segments.size() != 3 || !VERSION.matcher(segments.get(1)).matches() || segments.get(2).contains(".")) {
			return null;
		}
		CallPath path = new CallPath(segments.get(0), Integer.parseInt(segments.get(1).substring(1)), segments.get(2));
		return (ByteBufUtil.utf8Bytes(path.route()) <= RouteMetadata.MAX_ROUTE_BYTES) ? path : null;
	}

	public String route() {
		return this.contract + "." + this.method;
	}

	HttpRejection unknownContract() {
		return new HttpRejection(HttpStatus.NOT_FOUND,
				"The contract '%s' does not exist, or 'rpcnet.http.contracts' does not list it."
					.formatted(this.contract));
	}

}
