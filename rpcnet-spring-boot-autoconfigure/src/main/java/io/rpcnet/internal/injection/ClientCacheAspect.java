package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvoker.ThrowableWrapper;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheableOperation;

import io.rpcnet.internal.log.Causes;

/**
 * Runs cache operations with the configuration of the application's aspect, but rejects
 * some results. They reach the caller without being stored, and a {@code @CachePut}
 * evicts its key instead.
 */
final class ClientCacheAspect extends CacheAspectSupport implements MethodInterceptor {

	private final @Nullable LongSupplier fallbacks;

	/**
	 * Create an aspect.
	 * @param shared the application's aspect, which may not be initialized yet
	 * @param fallbacks counts the responses of fallbacks: a result is rejected if the
	 * count has changed during its call. Null rejects all results, and reads no entries
	 */
	ClientCacheAspect(CacheAspectSupport shared, BeanFactory beans, @Nullable LongSupplier fallbacks) {
		this.fallbacks = fallbacks;
		configure(shared::getErrorHandler, shared::getKeyGenerator, null, null);
		setCacheResolver((context) -> Objects.requireNonNull(shared.getCacheResolver()).resolveCaches(context));
		// Like any other bean, a client does not cache until the cache manager is known
		setCacheOperationSource((method, type) -> (shared.getCacheResolver() == null) ? List.of()
				: CacheOperations.of(method, type, shared)
					.filter((operation) -> fallbacks != null || !(operation instanceof CacheableOperation))
					.toList());
		setBeanFactory(beans);
		afterSingletonsInstantiated();
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		try {
			return execute(() -> proceed(invocation), Objects.requireNonNull(invocation.getThis()),
					invocation.getMethod(), invocation.getArguments());
		}
		catch (ThrowableWrapper ex) {
			throw ex.getOriginal();
		}
	}

	private static @Nullable Object proceed(MethodInvocation invocation) {
		try {
			// AspectJ advice needs the invocation on its thread, which may have changed
			return ExposeInvocationInterceptor.INSTANCE.invoke(invocation);
		}
		catch (Throwable ex) {
			throw new ThrowableWrapper(ex);
		}
	}

	/** Return a test whether to reject the result of a call that begins now. */
	static BooleanSupplier watch(@Nullable LongSupplier count) {
		long before = (count != null) ? count.getAsLong() : 0;
		return () -> count == null || count.getAsLong() != before;
	}

	@Override
	protected CacheOperationContext getOperationContext(CacheOperation operation, Method method,
			@Nullable Object[] arguments, Object target, Class<?> type) {
		BooleanSupplier rejects = watch(this.fallbacks);
		return new CacheOperationContext(getCacheOperationMetadata(operation, method, type), arguments, target) {

			@Override
			protected boolean canPutToCache(@Nullable Object result) {
				if (!rejects.getAsBoolean()) {
					return super.canPutToCache(result);
				}
				if (operation instanceof CachePutOperation && super.canPutToCache(result)) {
					Object key = Objects.requireNonNull(generateKey(result), "A cache key must not be null");
					getCaches().forEach((cache) -> doEvict(cache, key, false));
				}
				return false;
			}

		};
	}

	// With 'sync', the cache itself stores whatever its loader returns
	@Override
	protected <T> @Nullable T doGet(Cache cache, Object key, Callable<T> loader) {
		BooleanSupplier rejects = watch(this.fallbacks);
		try {
			return super.doGet(cache, key, () -> Rejection.check(rejects, loader.call()));
		}
		catch (RuntimeException ex) {
			Rejection rejection = Causes.find(ex, Rejection.class);
			if (rejection == null) {
				throw ex;
			}
			return rejection.result();
		}
	}

	@Override
	protected <T> CompletableFuture<T> doRetrieve(Cache cache, Object key, Supplier<CompletableFuture<T>> loader) {
		BooleanSupplier rejects = watch(this.fallbacks);
		return super.doRetrieve(cache, key, () -> loader.get().thenApply((result) -> Rejection.check(rejects, result)))
			.exceptionallyCompose((failure) -> {
				Rejection rejection = Causes.find(failure, Rejection.class);
				return (rejection != null) ? CompletableFuture.completedFuture(rejection.result())
						: CompletableFuture.failedFuture(failure);
			});
	}

	/** Carries a result from a loader past its cache. */
	private static final class Rejection extends RuntimeException {

		private final transient Object result;

		private Rejection(Object result) {
			super("The result is not cached, because it may come from an RpcFallback", null, false, false);
			this.result = result;
		}

		static <T> T check(BooleanSupplier rejects, T result) {
			if (rejects.getAsBoolean()) {
				throw new Rejection(result);
			}
			return result;
		}

		@SuppressWarnings("unchecked")
		<T> T result() {
			return (T) this.result;
		}

	}

}
