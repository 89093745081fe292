package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * Wraps the application's {@link CacheInterceptor}, or that of JCache, in the proxy of a
 * typed client. A call whose result may depend on its caller or its tags only evicts
 * entries, and the result of a fallback is never stored.
 */
final class ClientCacheAdvice implements MethodInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(ClientCacheAdvice.class);

	private static final String TAGS = "have tags";

	private final MethodInterceptor shared;

	private final ClientHandler client;

	private final Class<?> type;

	private final BeanFactory beans;

	private final MethodInterceptor evicting;

	private final Map<Method, CachedMethod> methods = new ConcurrentHashMap<>();

	private final AtomicBoolean logged = new AtomicBoolean();

	/**
	 * Create the advice of a client.
	 * @param type the class of the client without advice
	 */
	ClientCacheAdvice(MethodInterceptor shared, ClientHandler client, Class<?> type, BeanFactory beans) {
		this.shared = shared;
		this.client = client;
		this.type = type;
		this.beans = beans;
		this.evicting = aspect(null);
	}

	private MethodInterceptor aspect(@Nullable LongSupplier fallbacks) {
		return (this.shared instanceof CacheInterceptor spring) ? new ClientCacheAspect(spring, this.beans, fallbacks)
				: ClientJCacheSource.aspect(this.shared, this.beans, fallbacks);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		CachedMethod method = this.methods.computeIfAbsent(invocation.getMethod(), this::prepare);
		if (method.called().isEmpty()) {
			return this.shared.invoke(invocation);
		}
		String reason = method.reasonToSkip(invocation);
		if (reason != null) {
			return skip(method, invocation, reason);
		}
		ReactiveAdapter adapter = method.adapter();
		if (adapter == null) {
			return method.caching().invoke(invocation);
		}
		// A subscriber may add tags
		MethodInvocation unused = copy(invocation);
		Object cached = method.caching().invoke(invocation);
		Function<ContextView, Publisher<Object>> result = (reactor) -> {
			try {
				Object chosen = hasTags(reactor) ? skip(method, copy(unused), TAGS) : cached;
				return (chosen != null) ? Publishers.of(adapter, chosen) : Mono.empty();
			}
			catch (Throwable ex) {
				return Mono.error(ex);
			}
		};
		return adapter.fromPublisher(adapter.isMultiValue() ? Flux.deferContextual(result)
				: Mono.deferContextual((reactor) -> Mono.from(result.apply(reactor))));
	}

	private @Nullable Object skip(CachedMethod method, MethodInvocation invocation, String reason) throws Throwable {
		if (method.stores() && !this.logged.getAndSet(true)) {
			logger.info("Calls to '{}' skip {} and @CachePut if they {}. Cache their results in the service",
					method.called().get(0).contractMethod().service(),
					(this.shared instanceof CacheInterceptor) ? "@Cacheable" : "@CacheResult", reason);
		}
		return this.evicting.invoke(invocation);
	}

	private CachedMethod prepare(Method method) {
		// A default method may call any other method
		List<Method> called = method.isDefault()
				? Stream.of(this.type.getInterfaces()).flatMap((each) -> Stream.of(each.getMethods())).toList()
				: List.of(method);
		List<LongSupplier> fallbacks = called.stream().flatMap(this::fallbackCount).toList();
		MethodInterceptor caching = fallbacks.isEmpty() ? this.shared
				: aspect(() -> fallbacks.stream().mapToLong(LongSupplier::getAsLong).sum());
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
		CacheInterceptor spring = (this.shared instanceof CacheInterceptor own) ? own : null;
		return new CachedMethod(called.stream().flatMap((each) -> Stream.ofNullable(this.client.find(each))).toList(),
				caching, (adapter != null && adapter.getDescriptor().isDeferred()) ? adapter : null,
				(spring != null)
						? !CacheOperations.of(method, this.type, spring).allMatch(CacheEvictOperation.class::isInstance)
						: ClientJCacheSource.stores(method),
				(spring != null) ? CacheOperations.usesDefaultKey(method, this.type, spring)
						: ClientJCacheSource.usesDefaultKey(method));
	}

	private Stream<LongSupplier> fallbackCount(Method method) {
		ClientMethod remote = this.client.find(method);
		ClientFallback fallback = this.client.fallback(method);
		return (remote != null && fallback != null) ? Stream.of(() -> fallback.count(remote)) : Stream.empty();
	}

	// Calls do not inherit the tags of an incoming call
	private static boolean hasTags(ContextView reactor) {
		return Stream.of(RpcContext.from(reactor), RpcContext.current())
			.anyMatch((context) -> context != null && context.peer() == null && !context.tags().isEmpty());
	}

	private static MethodInvocation copy(MethodInvocation invocation) {
		return ((ProxyMethodInvocation) invocation).invocableClone();
	}

	/**
	 * A method with cache annotations.
	 *
	 * @param called the remote methods that it may call; none if it stays on HTTP
	 * @param caching runs its cache operations, unless a call skips them
	 * @param adapter the adapter of its result, or null if that is not a publisher
	 * @param stores whether it has other operations than evictions
	 * @param defaultKey whether an operation has the default key
	 */
	private record CachedMethod(List<ClientMethod> called, MethodInterceptor caching, @Nullable ReactiveAdapter adapter,
			boolean stores, boolean defaultKey) {

		// Each call asks again, because RpcCallLocal beans are looked up late
		@Nullable String reasonToSkip(MethodInvocation invocation) {
			if (this.called.stream().anyMatch(ClientMethod::sendsCaller)) {
				return "relay tokens or send RpcCallLocal values";
			}
			@Nullable Object[] arguments = invocation.getArguments();
			for (Object argument : arguments) {
				// No two contexts are equal, so each call would add an entry
				if (argument instanceof RpcContext given && (this.defaultKey || !given.tags().isEmpty())) {
					return this.defaultKey ? "have an RpcContext in their default key" : TAGS;
				}
			}
			ContextView reactor = KotlinDetector.isSuspendingFunction(invocation.getMethod())
					? Coroutines.reactorContext(arguments[arguments.length - 1]) : Context.empty();
			return (hasTags(reactor)
					|| this.called.stream().anyMatch((method) -> !method.policy().get().settings().tags().isEmpty()))
							? TAGS : null;
		}

	}

}
