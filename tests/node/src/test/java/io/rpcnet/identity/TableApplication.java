package io.rpcnet.identity;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import jakarta.servlet.Filter;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.reactivestreams.Publisher;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.oauth2.server.resource.authentication.ReactiveJwtAuthenticationConverterAdapter;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcFallback;

import static io.rpcnet.Timeouts.SOON;

/**
 * The application of {@link CallerTableTests}, which calls its own services.
 */
@EnableAutoConfiguration
@Import({ TableApplication.Service.class, OutgoingCallerTests.CurrentTenant.class, Tokens.class })
@RestController
class TableApplication {

	/** The client of the application that has an interceptor and a fallback. */
	static volatile Host host;

	/** The future of a typed client, which is complete. */
	static volatile CompletableFuture<String> completed;

	/** The code of controllers and handlers. */
	static volatile Supplier<Mono<String>> entered;

	/** The code of the interceptor, the fallback and the responding methods. */
	private static volatile Supplier<Mono<String>> hosted;

	@RpcClient
	Relayed relayed;

	@RpcClient
	Explicit explicit;

	@RpcClient
	Host own;

	@Autowired
	RpcBroadcast broadcast;

	static Host host(Supplier<Mono<String>> code) {
		hosted = code;
		return host;
	}

	@PostMapping("/blocking")
	String blocking() {
		return entered.get().block(SOON);
	}

	@PostMapping("/reactive")
	Mono<String> reactive() {
		return entered.get();
	}

	interface Styles {

		String blocking(RpcContext context);

		CompletableFuture<String> future(RpcContext context);

		Mono<String> mono();

		Flux<String> flux();

	}

	@RpcContract(name = "table.Relayed")
	interface Relayed extends Styles {

	}

	@RpcContract(name = "table.Explicit")
	interface Explicit extends Styles {

	}

	@RpcContract(name = "table.Host")
	interface Host {

		String blockingHandler();

		Mono<String> reactiveHandler();

		Mono<String> intercepted();

		Mono<String> failing();

		Mono<String> now();

		CompletableFuture<String> later();

	}

	@RpcService
	static class Service implements Relayed, Explicit, Host {

		@Override
		public String blocking(RpcContext context) {
			return OutgoingCallerTests.current();
		}

		@Override
		public CompletableFuture<String> future(RpcContext context) {
			return mono().toFuture();
		}

		@Override
		public Mono<String> mono() {
			return Mono.just(OutgoingCallerTests.current());
		}

		@Override
		public Flux<String> flux() {
			return mono().flux();
		}

		@Override
		public String blockingHandler() {
			return entered.get().block(SOON);
		}

		@Override
		public Mono<String> reactiveHandler() {
			return entered.get();
		}

		@Override
		public Mono<String> intercepted() {
			return Mono.empty();
		}

		@Override
		public Mono<String> failing() {
			return Mono.error(new RpcException(RpcStatus.ABORTED, "The database restarts."));
		}

		@Override
		public Mono<String> now() {
			return hosted.get();
		}

		@Override
		public CompletableFuture<String> later() {
			return now().toFuture();
		}

	}

	/** Runs on Spring MVC. Its clients have nothing around them. */
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@EnableWebSecurity
	static class Servlet {

		@Bean
		SecurityFilterChain chain(HttpSecurity http, Tokens tokens) {
			return http.csrf((csrf) -> csrf.disable())
				.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwtAuthenticationConverter(tokens)))
				.build();
		}

		@Bean
		Filter tenants() {
			return (request, response, chain) -> {
				OutgoingCallerTests.tenant.set("ada-ltd");
				try {
					chain.doFilter(request, response);
				}
				finally {
					OutgoingCallerTests.tenant.remove();
				}
			};
		}

	}

	/** Runs on WebFlux. Its clients have an interceptor, a fallback and advice. */
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	@EnableWebFluxSecurity
	static class Reactive {

		@Bean
		SecurityWebFilterChain chain(ServerHttpSecurity http, Tokens tokens) {
			return http.csrf((csrf) -> csrf.disable())
				.oauth2ResourceServer(
						(server) -> server.jwt((jwt) -> jwt.jwtDecoder((token) -> Mono.just(tokens.decode(token)))
							.jwtAuthenticationConverter(new ReactiveJwtAuthenticationConverterAdapter(tokens))))
				.build();
		}

		@Bean
		@Order(0)
		WebFilter tenants() {
			return (exchange, chain) -> chain.filter(exchange).contextWrite(Context.of("tenant", "ada-ltd"));
		}

		@Bean
		static RpcClientInterceptor interceptor() {
			return (call, chain) -> call.route().endsWith(".intercepted")
					? Flux.<Object>from(hosted.get()).onErrorMap(NestedExceptionUtils::getMostSpecificCause)
					: chain.proceed(call.context());
		}

		@Bean
		static RpcFallback<Host> fallback() {
			return (failure) -> new Service() {

				@Override
				public Mono<String> failing() {
					return hosted.get();
				}

			};
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor bulkhead() {
			NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(
					(MethodInterceptor) Reactive::move);
			advisor.setMappedNames("blocking", "future", "mono", "flux");
			advisor.setClassFilter((type) -> Styles.class.isAssignableFrom(type) && type != Service.class);
			return advisor;
		}

		private static Object move(MethodInvocation invocation) throws Throwable {
			String method = invocation.getMethod().getName();
			Assert.state(!method.equals("blocking") || !Schedulers.isInNonBlockingThread(),
					"The thread must not block");
			if (method.equals("mono") || method.equals("flux")) {
				Flux<?> moved = Flux.from((Publisher<?>) invocation.proceed()).subscribeOn(Schedulers.parallel());
				return method.equals("mono") ? moved.next() : moved;
			}
			CompletableFuture<Object> returned = CompletableFuture.supplyAsync(() -> proceed(invocation),
					(task) -> new Thread(task).start());
			return method.equals("future") ? returned.thenCompose((future) -> (CompletableFuture<?>) future)
					: returned.join();
		}

		private static Object proceed(MethodInvocation invocation) {
			try {
				return invocation.proceed();
			}
			catch (Throwable ex) {
				throw new CompletionException(ex);
			}
		}

	}

}
