package io.rpcnet.http;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

/**
 * One service, offered both as a contract and by a hand-written controller. Both have the
 * base path {@code /api}.
 */
@Configuration(proxyBeanMethods = false)
@Import({ Counter.Service.class, Counter.Controller.class })
class Counter {

	static final Semaphore permits = new Semaphore(0);

	/** Marks the methods that an interceptor guards. */
	@Retention(RetentionPolicy.RUNTIME)
	@interface Guarded {

	}

	@RpcService
	@RpcContract(name = "like.Counter")
	public static class Service {

		private final ObjectProvider<Supplier<String>> surroundings;

		Service(ObjectProvider<Supplier<String>> surroundings) {
			this.surroundings = surroundings;
		}

		public List<String> now(String text) {
			return List.of(text, this.surroundings.getIfAvailable(() -> () -> "").get());
		}

		@Guarded
		public List<String> fail(String text) {
			throw new RpcException(RpcStatus.NOT_FOUND, text);
		}

		public Mono<List<String>> later(String text) {
			return Mono.just(List.of(text)).delayElement(Duration.ofMillis(20));
		}

		public CompletableFuture<List<String>> failLater(String text) {
			List<String> seen = now(text);
			return later(text).map((ignored) -> fail(seen.toString())).toFuture();
		}

		public Flux<List<String>> stream(String text) {
			return later(text).repeat(1);
		}

		public Mono<List<String>> context(String text) {
			return Mono.deferContextual((reactor) -> Mono.just(List.of(text, reactor.get("tenant"))));
		}

		public Flux<List<String>> contexts(String text) {
			return context(text).repeat(1);
		}

		public Mono<String> entries(String text) {
			return Mono.deferContextual((reactor) -> ReactiveSecurityContextHolder.getContext()
				.map((security) -> security.getAuthentication().getName() + " " + RpcContext.from(reactor).metadata()));
		}

		/** Neither a token nor a certificate can grant this permission. */
		@RequiresPermission("refunds")
		public void refund() {
			throw new RpcException(RpcStatus.NOT_FOUND, "Nothing to refund");
		}

		/** Runs until the test permits it to end, even after its deadline. */
		public void hold(String text) {
			permits.acquireUninterruptibly();
		}

		public List<String> interrupted(String text) {
			Thread.currentThread().interrupt();
			return List.of(text.repeat(50_000));
		}

	}

	@RestController
	@RequestMapping(path = "/api/counter", version = "1")
	static class Controller {

		private final Service service;

		Controller(Service service) {
			this.service = service;
		}

		@PostMapping("/now")
		List<String> now(@RequestBody Arguments arguments) {
			return this.service.now(arguments.text());
		}

		@Guarded
		@PostMapping("/fail")
		List<String> fail(@RequestBody Arguments arguments) {
			return this.service.fail(arguments.text());
		}

		@PostMapping("/later")
		Mono<List<String>> later(@RequestBody Arguments arguments) {
			return this.service.later(arguments.text());
		}

		@PostMapping("/failLater")
		CompletableFuture<List<String>> failLater(@RequestBody Arguments arguments) {
			return this.service.failLater(arguments.text());
		}

		@PostMapping(path = "/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
		Flux<List<String>> stream(@RequestBody Arguments arguments) {
			return this.service.stream(arguments.text());
		}

		@PostMapping("/context")
		Mono<List<String>> context(@RequestBody Arguments arguments) {
			return this.service.context(arguments.text());
		}

		@PostMapping(path = "/contexts", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
		Flux<List<String>> contexts(@RequestBody Arguments arguments) {
			return this.service.contexts(arguments.text());
		}

		@PostMapping("/v1/like")
		String looksLikeACall() {
			return "controller";
		}

		@ExceptionHandler
		ResponseEntity<String> notFound(RpcException failure) {
			return ResponseEntity.status(404).body(failure.getMessage());
		}

	}

	record Arguments(String text) {
	}

}
