package io.rpcnet.internal.export;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns if Spring builds a cache key from a parameter that stands for the caller. A
 * client gets null for it, so that all users share an entry. A service gets an object
 * that differs between calls. Also warns if the cache hides the caller from a client.
 */
public final class CallerCacheKeys {

	private static final Logger logger = LoggerFactory.getLogger(CallerCacheKeys.class);

	private CallerCacheKeys() {
	}

	/**
	 * Check the methods of a client or a service.
	 * @param target the class that implements them
	 */
	public static void check(List<ContractMethod> methods, Class<?> target, CacheAspectSupport caching) {
		for (ContractMethod method : methods) {
			if ((method.contextPosition() >= 0 || method.callerPosition() >= 0)
					&& usesDefaultKey(method, target, caching)) {
				StartupWarning.SHARED_CACHE.reportFor(method.service(), logger,
						"The default cache key of '{}' includes its RpcContext or Principal parameter. If that argument is null, "
								+ "all users share the cached results. Otherwise, each call may add an entry. Set 'key' in the "
								+ "annotation. To cache results for each user, annotate the service class, with a key such as \"#caller.name\"",
						method.route());
			}
		}
	}

	/**
	 * Check the methods of a client.
	 * @param target the class that implements them
	 */
	public static void checkClient(List<ContractMethod> methods, Class<?> target, CacheAspectSupport caching) {
		check(methods, target, caching);
		methods.forEach((method) -> checkSync(method, target, caching));
	}

	// Spring then subscribes to the publisher itself
	private static void checkSync(ContractMethod method, Class<?> target, CacheAspectSupport caching) {
		if (method.result().style().isReactive() && operations(method, target, caching)
			.anyMatch((operation) -> operation instanceof CacheableOperation cacheable && cacheable.isSync())) {
			StartupWarning.SHARED_CACHE.reportFor(method.service(), logger,
					"@Cacheable(sync = true) hides the Reactor context from '{}', so its calls can lose their deadline, relayed token "
							+ "and RpcCallLocal values, or get those of another user's thread. Remove 'sync'",
					method.route());
		}
	}

	private static Stream<CacheOperation> operations(ContractMethod method, Class<?> target,
			CacheAspectSupport caching) {
		CacheOperationSource source = caching.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null)
				? source.getCacheOperations(method.javaMethod(), target) : null;
		return (operations != null) ? operations.stream() : Stream.empty();
	}

	private static boolean usesDefaultKey(ContractMethod method, Class<?> target, CacheAspectSupport caching) {
		return operations(method, target, caching)
			.filter((operation) -> !(operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()))
			.anyMatch((operation) -> operation.getKey().isEmpty() && operation.getKeyGenerator().isEmpty());
	}

}
