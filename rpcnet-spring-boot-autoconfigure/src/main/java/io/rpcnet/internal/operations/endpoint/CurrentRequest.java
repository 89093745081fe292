package io.rpcnet.internal.operations.endpoint;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.Principal;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.http.HttpRequest;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.filter.reactive.ServerWebExchangeContextFilter;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.operations.Requester;

/**
 * Finds the sender of the current HTTP request. Actuator passes only the user on to its
 * endpoints.
 */
public record CurrentRequest(CrossOriginGuard guard) {

	private static final boolean securityPresent = ClassUtils.isPresent(
			"org.springframework.security.core.context.SecurityContextHolder", CurrentRequest.class.getClassLoader());

	/** Proxies add one of these. */
	private static final List<String> FORWARDED = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

	/**
	 * Return the sender of the servlet request that this thread handles.
	 * @return the requester, without an address if Spring does not expose the request
	 */
	public Requester ofThisThread() {
		Principal user = securityPresent ? Security.user() : null;
		ServerHttpRequest request = servletRequest();
		return (request != null)
				? requester((user != null) ? user : request.getPrincipal(), request, request.getRemoteAddress())
				: new Requester(user, null);
	}

	// The servlet API is not a dependency, so its types must not be named here
	private static @Nullable ServerHttpRequest servletRequest() {
		RequestAttributes attributes = RequestContextHolder.getRequestAttributes();
		Object request = (attributes != null) ? attributes.resolveReference(RequestAttributes.REFERENCE_REQUEST) : null;
		return (request != null) ? BeanUtils
			.instantiateClass(BeanUtils.getResolvableConstructor(ServletServerHttpRequest.class), request) : null;
	}

	/**
	 * Return the sender of the reactive request that the subscriber handles. Needs
	 * {@link ServerWebExchangeContextFilter}.
	 */
	public Mono<Requester> ofThisSubscriber() {
		Mono<Principal> subscriber = securityPresent ? Security.userOfSubscriber() : Mono.empty();
		return Mono.deferContextual((context) -> subscriber.singleOptional()
			.map((user) -> ServerWebExchangeContextFilter.getExchange(context)
				.map(ServerWebExchange::getRequest)
				.map((request) -> requester(user.orElse(null), request, request.getRemoteAddress()))
				.orElseGet(() -> new Requester(user.orElse(null), null))));
	}

	private Requester requester(@Nullable Principal user, HttpRequest request, @Nullable SocketAddress address) {
		return new Requester(user, address, this.guard.rejection(request), this.guard.concealment(request),
				isHere(request, address));
	}

	// WebFlux replaces forwarded headers by an unresolved address
	private static boolean isHere(HttpRequest request, @Nullable SocketAddress address) {
		return address instanceof InetSocketAddress known && !known.isUnresolved()
				&& known.getAddress().isLoopbackAddress()
				&& FORWARDED.stream().noneMatch((header) -> request.getHeaders().containsHeader(header));
	}

	/**
	 * The user that Spring Security has authenticated. Loaded only if it is present.
	 */
	private static final class Security {

		private static @Nullable Principal user() {
			return SecurityContextHolder.getContext().getAuthentication();
		}

		private static Mono<Principal> userOfSubscriber() {
			return ReactiveSecurityContextHolder.getContext().mapNotNull((context) -> context.getAuthentication());
		}

	}

}
