package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.SimpleKeyGenerator;

/**
 * Reads the cache annotations of methods.
 */
public final class CacheOperations {

	private CacheOperations() {
	}

	/** Return whether a cache key of a method consists of all its arguments. */
	public static boolean usesDefaultKey(Method method, Class<?> target, CacheAspectSupport caching) {
		return of(method, target, caching)
			.filter((operation) -> !(operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()))
			.anyMatch((operation) -> operation.getKey().isEmpty() && operation.getKeyGenerator().isEmpty())
				&& caching.getKeyGenerator().getClass() == SimpleKeyGenerator.class;
	}

	/** Return the cache operations of a method. */
	static Stream<CacheOperation> of(Method method, @Nullable Class<?> target, CacheAspectSupport caching) {
		CacheOperationSource source = caching.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null) ? source.getCacheOperations(method, target) : null;
		return (operations != null) ? operations.stream() : Stream.empty();
	}

}
