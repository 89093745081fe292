package io.rpcnet.internal.cli.call;

import java.util.LinkedHashMap;
import java.util.Map;

import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Parses {@code -H}, with the rules of {@code RpcContext.Builder.metadata}. Messages omit
 * the values, which may be secret.
 */
final class HeaderOption {

	private static final int MAX_NAME_LENGTH = 128;

	private HeaderOption() {
	}

	/**
	 * Return the metadata entries of a command line, by MIME type.
	 */
	static Map<String, String> parse(Session session) {
		Map<String, String> entries = new LinkedHashMap<>();
		for (String header : session.line().values("--header")) {
			int colon = header.indexOf(':');
			String name = header.substring(0, Math.max(0, colon)).strip();
			validate(name);
			if (entries.put(name, header.substring(colon + 1).strip()) != null) {
				throw new UsageException("-H sets '%s' twice, but a call has one value for each name".formatted(name));
			}
			if (name.equalsIgnoreCase("authorization")) {
				session.terminal().warn("Nodes do not authenticate callers by the '%s' metadata. Use --token.", name);
			}
		}
		return entries;
	}

	private static void validate(String name) {
		if (name.isEmpty() || name.length() > MAX_NAME_LENGTH || name.chars().anyMatch((c) -> c <= ' ' || c > '~')) {
			throw new UsageException("-H needs 'NAME: VALUE', such as 'text/x.shop.tenant: acme', with a name of 1 to "
					+ "128 printable ASCII characters without spaces");
		}
		if (name.startsWith("message/x.rsocket.") || name.startsWith("message/x.rpcnet.")) {
			throw new UsageException("-H cannot set '%s', because the protocol reserves that name".formatted(name));
		}
	}

}
