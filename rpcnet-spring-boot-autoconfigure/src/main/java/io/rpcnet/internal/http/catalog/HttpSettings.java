package io.rpcnet.internal.http.catalog;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.Assert;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

import io.rpcnet.RpcContext;
import io.rpcnet.http.HttpProperties;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * The validated configuration of calls over HTTP.
 *
 * @param properties the properties under {@code rpcnet.http}
 * @param path the base path, without a trailing slash
 * @param maxPayload the maximum size of a request body in bytes
 * @param timeout returns the current timeout of a call that is not a stream, unless its
 * request has one
 */
public record HttpSettings(HttpProperties properties, String path, int maxPayload, Supplier<Duration> timeout) {

	/** The name of the logger for calls over HTTP. */
	public static final String LOGGER = "io.rpcnet.internal.http.HttpGateway";

	private static final Pattern SEGMENT = Pattern.compile("(?!\\.+$)[\\w.~-]+");

	private static final Pattern HEADER = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

	/**
	 * Validate the properties.
	 * @throws InvalidConfigurationPropertyValueException if one of them is invalid
	 */
	public static HttpSettings of(HttpProperties properties, DataSize maxPayload, Supplier<Duration> timeout) {
		requirePositive(properties.readTimeout(), "rpcnet.http.read-timeout");
		requirePositive(properties.heartbeatInterval(), "rpcnet.http.heartbeat-interval");
		requirePositive(properties.writeTimeout(), "rpcnet.http.write-timeout");
		requirePositive(timeout.get(), "rpcnet.client.timeout");
		properties.headers().forEach((header, key) -> requireMetadataKey(header, key, properties.headers()));
		// The JVM cannot allocate the last few sizes of an array
		int maxBytes = (int) Math.min(maxPayload.toBytes(), Integer.MAX_VALUE - 8);
		return new HttpSettings(properties, path(properties.path()), maxBytes, timeout);
	}

	private static String path(String configured) {
		String path = StringUtils.trimTrailingCharacter(configured, '/');
		PropertyChecks.require(
				path.startsWith("/") && Stream.of(path.substring(1).split("/")).allMatch(SEGMENT.asMatchPredicate()),
				"rpcnet.http.path", configured,
				"It must be a path such as '/rpc' or '/api/rpc', whose segments contain only letters, digits "
						+ "and '._~-'. It cannot be '/', because RpcNet handles all requests under it.");
		return path;
	}

	private static void requireMetadataKey(String header, String key, Map<String, String> all) {
		try {
			Assert.isTrue(HEADER.matcher(header).matches(), "the key of the property must be the name of a header");
			Assert.isTrue(Collections.frequency(all.values(), key) == 1, "another header has the same value");
			RpcContext.builder().metadata(key, "");
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.http.headers." + header, key,
					"It must be the MIME type of a metadata entry, such as 'text/x.shop.tenant': %s."
						.formatted(String.valueOf(ex.getMessage()).replace("'mimeType'", "it")));
		}
	}

	private static void requirePositive(Duration time, String name) {
		PropertyChecks.require(time.toMillis() > 0, name, time, "It must be at least 1ms.");
	}

	/** Return whether {@code rpcnet.http.contracts} matches a contract. */
	public boolean offers(String contract) {
		return !Contract.isBuiltIn(contract) && matches(this.properties.contracts(), contract);
	}

	/** Return whether a contract may be called without authentication. */
	public boolean isAnonymous(String contract) {
		return matches(this.properties.anonymous(), contract);
	}

	private static boolean matches(List<String> patterns, String contract) {
		for (String pattern : patterns) {
			if (PatternMatchUtils.simpleMatch(pattern, contract)) {
				return true;
			}
		}
		return false;
	}

}
