package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheMethodDetails;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheResolverFactory;
import javax.cache.annotation.CacheResult;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.jcache.interceptor.DefaultJCacheOperationSource;
import org.springframework.cache.jcache.interceptor.JCacheInterceptor;
import org.springframework.cache.support.NoOpCache;

/**
 * Does for the annotations of JCache what {@link ClientCacheAspect} does for those of
 * Spring. The steps of their interceptor cannot be overridden, so this wraps its caches.
 */
final class ClientJCacheSource extends DefaultJCacheOperationSource {

	private final @Nullable LongSupplier fallbacks;

	private ClientJCacheSource(DefaultJCacheOperationSource shared, @Nullable LongSupplier fallbacks) {
		super(shared::getCacheManager, shared::getCacheResolver, shared::getExceptionCacheResolver,
				shared::getKeyGenerator);
		this.fallbacks = fallbacks;
	}

	/** Create an aspect, with the parameters of {@link ClientCacheAspect}. */
	static MethodInterceptor aspect(MethodInterceptor shared, BeanFactory beans, @Nullable LongSupplier fallbacks) {
		JCacheInterceptor original = (JCacheInterceptor) shared;
		ClientJCacheSource source = new ClientJCacheSource(
				(DefaultJCacheOperationSource) original.getCacheOperationSource(), fallbacks);
		source.setBeanFactory(beans);
		JCacheInterceptor aspect = new JCacheInterceptor(original::getErrorHandler);
		aspect.setCacheOperationSource(source);
		aspect.afterPropertiesSet();
		return aspect;
	}

	static boolean stores(Method method) {
		return method.isAnnotationPresent(CacheResult.class) || method.isAnnotationPresent(CachePut.class);
	}

	static boolean usesDefaultKey(Method method) {
		return Stream.of(method.getParameters())
			.noneMatch((parameter) -> parameter.isAnnotationPresent(CacheKey.class));
	}

	@Override
	protected CacheResolver getCacheResolver(@Nullable CacheResolverFactory factory, CacheMethodDetails<?> details) {
		CacheResolver shared = super.getCacheResolver(factory, details);
		return stores(details.getMethod())
				? guard(shared, !(details.getCacheAnnotation() instanceof CacheResult read) || read.skipGet()) : shared;
	}

	@Override
	protected CacheResolver getExceptionCacheResolver(@Nullable CacheResolverFactory factory,
			CacheMethodDetails<CacheResult> details) {
		return guard(super.getExceptionCacheResolver(factory, details), false);
	}

	/**
	 * Wrap the caches of each call.
	 * @param updates whether the call replaces an entry
	 */
	private CacheResolver guard(CacheResolver shared, boolean updates) {
		return (call) -> shared.resolveCaches(call).stream().map((cache) -> guard(cache, updates)).toList();
	}

	private Cache guard(Cache cache, boolean updates) {
		BooleanSupplier rejects = ClientCacheAspect.watch(this.fallbacks);
		return new NoOpCache(cache.getName()) {

			@Override
			public @Nullable ValueWrapper get(Object key) {
				return rejects.getAsBoolean() ? null : cache.get(key);
			}

			@Override
			public void put(Object key, @Nullable Object value) {
				// An update resolves its cache after the call, and a future is stored
				// before it completes. So neither shows whether a fallback has responded
				if (updates) {
					cache.evict(key);
				}
				else if (!rejects.getAsBoolean() && !(value instanceof CompletionStage)) {
					cache.put(key, value);
				}
			}

		};
	}

}
