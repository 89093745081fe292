package io.rpcnet.internal.export;

import java.util.Collection;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns if Spring builds a cache key from a parameter that stands for the caller. A
 * client gets null for it, so that all users share an entry. A service gets an object
 * that differs between calls.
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
				StartupWarning.SHARED_CACHE.atLevel(2)
					.reportFor(method.service(), logger,
							"The default cache key of '{}' includes its RpcContext or Principal parameter. If that argument is null, "
									+ "all users share the cached results. Otherwise, each call may add an entry. Set 'key' in the "
									+ "annotation. To cache results for each user, annotate the service class, with a key such as \"#caller.name\"",
							method.route());
			}
		}
	}

	private static boolean usesDefaultKey(ContractMethod method, Class<?> target, CacheAspectSupport caching) {
		CacheOperationSource source = caching.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null)
				? source.getCacheOperations(method.javaMethod(), target) : null;
		return operations != null && operations.stream()
			.filter((operation) -> !(operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()))
			.anyMatch((operation) -> operation.getKey().isEmpty() && operation.getKeyGenerator().isEmpty());
	}

}
