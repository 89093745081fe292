package io.rpcnet.security;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the application's decoder and converter run for each call. A token is the
 * name of its user.
 */
class ApplicationChecksTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static final Queue<Integer> started = new ConcurrentLinkedQueue<>();

	private static final Set<Object> principals = ConcurrentHashMap.newKeySet();

	private static volatile Runnable lookup;

	private static Desk desk;

	@BeforeAll
	static void start() {
		ConfigurableApplicationContext node = nodes.start(Application.class, "--rpcnet.dev.enabled=true",
				"--rpcnet.dev.directory=" + nodes.newDirectory(), "--rpcnet.client.timeout=1m",
				"--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.token.relay=true",
				"--rpcnet.security.default-rule=permit");
		desk = node.getBean(RpcClientFactory.class).create(Desk.class);
	}

	@BeforeEach
	void makeAdaKnown() {
		lookup = () -> assertThat(Schedulers.isInNonBlockingThread()).isFalse();
		visit("ada", 0).block(SOON);
		started.clear();
		principals.clear();
	}

	private static Mono<Integer> visit(String user, int number) {
		return desk.visit(number)
			.contextWrite(ReactiveSecurityContextHolder.withAuthentication(new JwtAuthenticationToken(jwt(user))));
	}

	private static Jwt jwt(String user) {
		return Jwt.withTokenValue(user).header("alg", "none").subject(user).build();
	}

	private static Mono<Long> visits(String user, int calls) {
		return Flux.range(0, calls).flatMap((number) -> visit(user, number), calls).count();
	}

	@Test
	void lockedUserLosesAccessAtOnce() {
		lookup = () -> {
			throw new DisabledException("Locked");
		};
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> visit("ada", 1).block(SOON))
			.withMessageContaining("the application has rejected");
	}

	@Test
	void callsShareNoPrincipalEvenIfTheirTokenIsNew() {
		AtomicInteger lookups = new AtomicInteger();
		lookup = lookups::incrementAndGet;
		visits("newcomer", 20).block(SOON);
		assertThat(principals).hasSize(20);
		assertThat(lookups).hasValue(20);
	}

	@Test
	void thousandsOfCallsWaitForASlowConverter() {
		CompletableFuture<Void> released = new CompletableFuture<>();
		lookup = released::join;
		CompletableFuture<Long> calls = visits("ada", 5000).toFuture();
		// It follows the other calls on their connection, and has no token
		desk.ping().block(SOON);
		released.complete(null);
		assertThat(calls).succeedsWithin(SOON).isEqualTo(5000L);
	}

	@Test
	void callsStartInTheirOrderButDoNotDelayOtherUsers() {
		CompletableFuture<Void> released = new CompletableFuture<>();
		AtomicInteger lookups = new AtomicInteger();
		lookup = () -> {
			if (lookups.getAndIncrement() == 0) {
				released.join();
			}
		};
		CompletableFuture<Integer> slow = visit("ada", -1).toFuture();
		await().atMost(SOON).until(() -> lookups.get() == 1);
		CompletableFuture<Long> later = visits("ada", 10).toFuture();
		await().atMost(SOON).until(() -> lookups.get() == 11);
		visit("bob", -2).block(SOON);
		released.complete(null);
		assertThat(CompletableFuture.allOf(slow, later)).succeedsWithin(SOON);
		assertThat(started).containsExactlyElementsOf(IntStream.range(-2, 10).boxed().toList());
	}

	@Test
	void cancelledCallNeitherInterruptsItsConverterNorDelaysTheNextCall() {
		Semaphore entered = new Semaphore(0);
		CompletableFuture<Void> released = new CompletableFuture<>();
		CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
		lookup = () -> {
			entered.release();
			released.join();
			interrupted.complete(Thread.currentThread().isInterrupted());
		};
		CompletableFuture<Integer> cancelled = visit("ada", 1).toFuture();
		await().atMost(SOON).until(entered::tryAcquire);
		lookup = Thread::onSpinWait;
		cancelled.cancel(true);
		visit("ada", 2).block(SOON);
		released.complete(null);
		assertThat(interrupted).succeedsWithin(SOON).isEqualTo(false);
		assertThat(started).containsExactly(2);
	}

	@RpcContract(name = "checks.Desk")
	interface Desk {

		Mono<Integer> visit(int number);

		Mono<Void> ping();

	}

	@RpcService
	@EnableAutoConfiguration
	static class Application implements Desk {

		@Override
		public Mono<Integer> visit(int number) {
			started.add(number);
			principals.add(((Authentication) RpcContext.current().principal()).getPrincipal());
			return Mono.just(number);
		}

		@Override
		public Mono<Void> ping() {
			return Mono.empty();
		}

		@Bean
		JwtDecoder decoder() {
			return ApplicationChecksTests::jwt;
		}

		@Bean
		Converter<Jwt, AbstractAuthenticationToken> converter() {
			return (token) -> {
				lookup.run();
				return new TestingAuthenticationToken(new Object(), token, "user");
			};
		}

	}

}
