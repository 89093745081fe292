package io.rpcnet.internal.injection;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Holds one client for each contract and set of tags. These clients are not beans, but
 * are post-processed like the client bean of their contract, so that the same advice
 * applies to them.
 */
public final class TaggedClients {

	private final Map<Key, Object> clients = new ConcurrentHashMap<>();

	// Not computeIfAbsent: post-processors create aspects, which may inject clients
	Object get(Class<?> contract, Map<String, String> tags, Supplier<Object> factory) {
		Key key = new Key(contract, Map.copyOf(tags));
		Object known = this.clients.get(key);
		if (known != null) {
			return known;
		}
		Object created = factory.get();
		return Objects.requireNonNullElse(this.clients.putIfAbsent(key, created), created);
	}

	private record Key(Class<?> contract, Map<String, String> tags) {

	}

}
