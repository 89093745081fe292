package io.rpcnet.internal.injection;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.cache.interceptor.CacheInterceptor;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Holds one client for each contract and set of tags. These clients are not beans, but
 * are post-processed like the client bean of their contract, so that the same advice
 * applies to them.
 */
public final class TaggedClients {

	private static final Logger logger = LoggerFactory.getLogger(TaggedClients.class);

	private final Map<Class<?>, Set<Map<String, String>>> cachedTags = new ConcurrentHashMap<>();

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

	/** Return an injected client, and warn if it shares a cache with other tags. */
	Object checkCaching(Object client, Class<?> contract, Map<String, String> tags) {
		if (client instanceof Advised proxy && Arrays.stream(proxy.getAdvisors())
			.anyMatch((advisor) -> advisor.getAdvice() instanceof CacheInterceptor)) {
			Set<Map<String, String>> known = this.cachedTags.computeIfAbsent(contract,
					(key) -> ConcurrentHashMap.newKeySet());
			if (known.add(tags) && known.size() > 1) {
				StartupWarning.SHARED_CACHE.reportFor(Contract.nameOf(contract), logger,
						"The clients of {} with the tags {} share cached results, because cache keys omit tags. "
								+ "Move @Cacheable to the calling methods, or to the service class",
						contract.getName(), known);
			}
		}
		return client;
	}

	private record Key(Class<?> contract, Map<String, String> tags) {

	}

}
