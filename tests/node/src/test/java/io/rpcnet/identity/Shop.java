package io.rpcnet.identity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import reactor.core.publisher.Flux;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClient;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * An application on Spring MVC that serves {@link Orders}, and calls its own services.
 */
@EnableAutoConfiguration
@EnableWebSecurity
@Import({ OrderService.class, OrderService.BankService.class, OrderService.ExplicitBankService.class,
		Shop.Front.class })
class Shop implements WebMvcConfigurer {

	static final String TENANT = "text/x.identity.tenant";

	/** The values that a request thread has had before the first filter. */
	private static final BlockingQueue<String> leftovers = new LinkedBlockingQueue<>();

	static ConfigurableApplicationContext start(NodesExtension nodes, Class<?> extra, String... arguments) {
		return nodes.start(Shop.class,
				(builder) -> builder.sources(extra)
					.web(WebApplicationType.SERVLET)
					.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.dev.enabled=true",
							"rpcnet.dev.directory=" + nodes.newDirectory(), "rpcnet.client.timeout=1m",
							"rpcnet.client.wait-for-worker=1m", "rpcnet.http.contracts=identity.*",
							"rpcnet.client.token.relay=true", "rpcnet.security.default-rule=permit",
							"rpcnet.client.contracts[identity.ExplicitBank].token.relay-from=explicit"),
				arguments);
	}

	/** Return each leftover once, so that it does not fail all later tests. */
	static List<String> takeLeftovers() {
		List<String> taken = new ArrayList<>();
		leftovers.drainTo(taken);
		return taken;
	}

	@Bean
	Tokens tokens() {
		return new Tokens();
	}

	@Bean
	SecurityFilterChain chain(HttpSecurity http, Tokens tokens) {
		return http.csrf((csrf) -> csrf.disable())
			.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
			.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwtAuthenticationConverter(tokens)))
			.build();
	}

	@Bean
	Filter tenantFilter() {
		return (request, response, chain) -> {
			Stream
				.of(Visit.tenant.get(), MDC.get("tenant"), MDC.get("signaller"), MDC.get("request_id"),
						RpcContext.current())
				.filter(Objects::nonNull)
				.forEach((value) -> leftovers.add(value + " on " + Thread.currentThread().getName()));
			String tenant = ((HttpServletRequest) request).getHeader("X-Tenant");
			if (tenant != null) {
				Visit.tenant.set(tenant);
				MDC.put("tenant", tenant);
			}
			try {
				chain.doFilter(request, response);
			}
			finally {
				Visit.tenant.remove();
				MDC.remove("tenant");
			}
		};
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(new HandlerInterceptor() {

			@Override
			public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
				String visit = request.getHeader("X-Visit");
				if (visit != null) {
					Visit.of(visit).dispatches.incrementAndGet();
				}
				return true;
			}

		});
	}

	@Bean
	RpcExceptionMapper declinedMapper() {
		return (failure) -> {
			if (!(failure instanceof OrderService.Declined)) {
				return null;
			}
			Visit.of(failure.getMessage()).record("mapper");
			return new RpcException(RpcStatus.NOT_FOUND, "declined");
		};
	}

	/** Adds nothing. */
	static class Plain {

	}

	/** Adds an interceptor that reads the tenant from the metadata. */
	static class Intercepted {

		@Bean
		RpcServerInterceptor tenantInterceptor() {
			return (call, chain) -> {
				Map<String, String> metadata = call.context().metadata();
				String id = metadata.get("text/x.identity.visit");
				if (id == null || !call.route().startsWith("identity.Orders.")) {
					return chain.proceed();
				}
				Visit.of(id).record("interceptor");
				Flux<Object> results = chain.proceed()
					.doOnEach((signal) -> Visit.of(id).record("operator of interceptor"));
				String tenant = metadata.get(TENANT);
				if (tenant == null) {
					return results;
				}
				return results.contextWrite((context) -> context.put("tenant", tenant)
					.put(Slf4jThreadLocalAccessor.KEY, Map.of("tenant", tenant)));
			};
		}

	}

	/** Calls the services on behalf of the user of a request. */
	@RestController
	static class Front {

		@RpcClient
		Orders orders;

		@PostMapping("/order/{style}")
		String order(@PathVariable String style, @RequestHeader("X-Visit") String visit) {
			return order(style, Visit.of(visit), Visit.tenant.get());
		}

		String order(String style, Visit visit, String tenant) {
			RpcContext.Builder builder = RpcContext.builder().metadata("text/x.identity.visit", visit.id);
			RpcContext context = ((tenant != null) ? builder.metadata(TENANT, tenant) : builder).build();
			Orders.Ticket ticket = Orders.Ticket.of(visit);
			try {
				switch (style) {
					case "blocking" -> this.orders.blocking(ticket, context);
					case "future" -> this.orders.future(ticket, context).join();
					case "mono" -> this.orders.mono(ticket, context).block();
					case "stream" -> this.orders.stream(ticket, context).blockLast();
					case "channel" -> this.orders.channel(Flux.just(ticket), context).blockLast();
					case "oneWay" -> this.orders.oneWay(ticket, context);
					default -> this.orders.failing(ticket, context).block();
				}
				return "paid";
			}
			catch (RpcException ex) {
				return ex.getMessage();
			}
		}

	}

}
