package io.rpcnet.internal.cli.connection;

import org.jspecify.annotations.Nullable;

/**
 * Where a node takes calls.
 *
 * @param host a name or an IP address, without brackets
 * @param port the port
 */
public record Address(String host, int port) {

	public static final int USUAL_PORT = 7945;

	public static final int GOSSIP_PORT = 7946;

	/**
	 * Read an address, as {@code director-1}, {@code 10.0.0.7:8080} or
	 * {@code [::1]:7945}.
	 */
	public static @Nullable Address parse(String text) {
		int end = text.lastIndexOf(':');
		// More than one colon without brackets: an IPv6 address alone
		boolean alone = end < 0 || text.endsWith("]") || (!text.startsWith("[") && text.indexOf(':') != end);
		String host = alone ? text : text.substring(0, end);
		if (host.startsWith("[") && host.endsWith("]")) {
			host = host.substring(1, host.length() - 1);
		}
		String port = alone ? String.valueOf(USUAL_PORT) : text.substring(end + 1);
		if (host.isEmpty() || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 0xFFFF) {
			return null;
		}
		return new Address(host, Integer.parseInt(port));
	}

	@Override
	public String toString() {
		return ((this.host.indexOf(':') < 0) ? this.host : "[" + this.host + "]") + ":" + this.port;
	}

}
