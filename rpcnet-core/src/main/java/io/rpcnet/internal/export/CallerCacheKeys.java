package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.SimpleKeyGenerator;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Prevents the startup if Spring builds a handler's cache key from a parameter that
 * stands for the caller. An {@code RpcContext} differs for each call. A {@code Principal}
 * differs for each token, and is null for all callers whose principal has another type.
 */
public final class CallerCacheKeys {

	private CallerCacheKeys() {
	}

	/**
	 * Check the methods of a service.
	 * @param target the class that implements them
	 */
	public static void check(List<ContractMethod> methods, Class<?> target, CacheAspectSupport caching) {
		for (ContractMethod method : methods) {
			if ((method.contextPosition() >= 0 || method.callerPosition() >= 0)
					&& usesDefaultKey(method.javaMethod(), target, caching)) {
				StartupWarning.SHARED_CACHE.failFor(method.service(),
						"The default cache key of '{}' includes its RpcContext or Principal parameter, so users can share "
								+ "an entry, or each call or token adds one. Set 'key' in the annotation. To cache results "
								+ "for each user, annotate the service's method, with a key such as \"{#caller.name, #id}\"",
						method.route());
			}
		}
	}

	/** Return whether a cache key of a method consists of all its arguments. */
	public static boolean usesDefaultKey(Method method, Class<?> target, CacheAspectSupport caching) {
		return operations(method, target, caching)
			.filter((operation) -> !(operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()))
			.anyMatch((operation) -> operation.getKey().isEmpty() && operation.getKeyGenerator().isEmpty())
				&& caching.getKeyGenerator().getClass() == SimpleKeyGenerator.class;
	}

	/** Return the cache operations of a method. */
	public static Stream<CacheOperation> operations(Method method, @Nullable Class<?> target,
			CacheAspectSupport caching) {
		CacheOperationSource source = caching.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null) ? source.getCacheOperations(method, target) : null;
		return (operations != null) ? operations.stream() : Stream.empty();
	}

}
