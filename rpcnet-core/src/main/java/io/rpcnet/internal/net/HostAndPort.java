package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * A host, by name or IP address, and a port.
 *
 * @param host the host; an IPv6 address without brackets
 * @param port the port, from 1 to 65535
 */
public record HostAndPort(String host, int port) {

	private static final Pattern PATTERN = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([^\\s:\\[\\]/@,]+)):(\\d{1,5})");

	/**
	 * Parse {@code host:port} or {@code [IPv6]:port}.
	 * @param text the text
	 * @return the address, or null if the text is neither
	 */
	public static @Nullable HostAndPort parse(String text) {
		Matcher matcher = PATTERN.matcher(text.trim());
		if (!matcher.matches()) {
			return null;
		}
		int port = Integer.parseInt(matcher.group(3));
		String host = (matcher.group(1) != null) ? matcher.group(1) : matcher.group(2);
		return (port > 0 && port <= 0xFFFF) ? new HostAndPort(host, port) : null;
	}

	/**
	 * Parse the elements of a property.
	 * @param expected describes valid values, for the message
	 * @throws InvalidConfigurationPropertyValueException if one is not an address
	 */
	public static List<HostAndPort> parseAll(String property, List<String> texts, String expected) {
		return texts.stream()
			.map((text) -> Optional.ofNullable(parse(text))
				.orElseThrow(() -> new InvalidConfigurationPropertyValueException(property, text, expected)))
			.toList();
	}

	/**
	 * Return the IP address and port of a resolved address.
	 * @param address the resolved address
	 * @return the address
	 */
	public static HostAndPort of(InetSocketAddress address) {
		return new HostAndPort(address.getAddress().getHostAddress(), address.getPort());
	}

	/**
	 * Return all IP addresses of the host, from the JDK's resolver and its cache. Blocks.
	 * @return the addresses with this port, at least one
	 */
	public List<HostAndPort> resolve() throws UnknownHostException {
		return Stream.of(InetAddress.getAllByName(this.host))
			.map((address) -> new HostAndPort(address.getHostAddress(), this.port))
			.toList();
	}

	/**
	 * Return the address in the format that {@link #parse} reads.
	 * @return {@code host:port}, with an IPv6 host in brackets
	 */
	@Override
	public String toString() {
		return ((this.host.indexOf(':') < 0) ? this.host : "[" + this.host + "]") + ":" + this.port;
	}

}
