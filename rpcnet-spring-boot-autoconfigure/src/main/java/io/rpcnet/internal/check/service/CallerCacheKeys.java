package io.rpcnet.internal.check.service;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.springframework.cache.interceptor.CacheAspectSupport;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.injection.CacheOperations;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Prevents the startup if Spring builds a handler's cache key from a parameter that
 * stands for the caller. An {@code RpcContext} differs for each call. A {@code Principal}
 * differs for each token, and is null for all callers whose principal has another type.
 */
final class CallerCacheKeys implements StartupCheck {

	private static final String MESSAGE = "The default cache key of '%s' includes its RpcContext or Principal parameter, so users can share "
			+ "an entry, or each call or token adds one. Set 'key' in the annotation. To cache results "
			+ "for each user, annotate the service's method, with a key such as \"{#caller.name, #id}\"";

	@Override
	public List<Finding> check(ApplicationView application) {
		RouteTable routes = Objects.requireNonNull(application.routes());
		return application.beans()
			.getBeanProvider(CacheAspectSupport.class)
			.stream()
			.flatMap((caching) -> routes.contracts()
				.stream()
				.flatMap((contract) -> find(contract, routes.serviceType(contract), caching)))
			.toList();
	}

	private static Stream<Finding> find(Contract contract, Class<?> service, CacheAspectSupport caching) {
		return contract.methods()
			.stream()
			.filter((method) -> method.contextPosition() >= 0 || method.callerPosition() >= 0)
			.filter((method) -> CacheOperations.usesDefaultKey(method.javaMethod(), service, caching))
			.map((method) -> Finding.error(StartupWarning.SHARED_CACHE, method.service(),
					MESSAGE.formatted(method.route())));
	}

}
