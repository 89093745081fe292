package io.rpcnet.identity;

import java.security.Principal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcFallback;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for cache annotations on contracts.
 */
@ExtendWith(OutputCaptureExtension.class)
class CachedContractTests {

	private static final String RELAY = "--rpcnet.client.token.relay=true";

	private static final RpcContext ZONE = RpcContext.ofTags(Map.of("zone", "a"));

	private static final ConcurrentMapCache cache = new ConcurrentMapCache("invoices");

	private static final AtomicInteger calls = new AtomicInteger();

	private static volatile boolean down;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m",
				"rpcnet.security.default-rule=permit");

	private static ConfigurableApplicationContext service;

	private static Front plain;

	private static Invoices relaying;

	private static Invoices withFallback;

	@BeforeAll
	static void start() {
		nodes.properties("rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + nodes.newDirectory());
		service = nodes.start(Service.class, "--rpcnet.node.tags.zone=a");
		plain = startFront(Tokens.class);
		relaying = startFront(Tokens.class, RELAY).invoices();
		withFallback = startFront(Fallback.class).invoices();
	}

	private static Front startFront(Class<?> source, String... arguments) {
		return nodes
			.start(Caching.class,
					(builder) -> builder.sources(Front.class, source)
						.properties(NodesExtension.seed(service).substring(2)),
					arguments)
			.getBean(Front.class);
	}

	@BeforeEach
	void reset() {
		cache.clear();
		calls.set(0);
		down = false;
	}

	@Test
	void userIsDeniedWhatAnotherUserHasRead() {
		assertThat(as("ada", () -> relaying.secured("ada"))).isEqualTo("ada 1");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> as("bob", () -> relaying.secured("ada")))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	@ParameterizedTest
	@EnumSource
	void relayingClientNeitherReadsNorFillsTheCache(Read read) {
		assertThat(as("ada", () -> read.call.apply(relaying, "tea"))).isEqualTo("ada 1");
		assertThat(cache.getNativeCache()).isEmpty();
		assertThat(read.call.apply(plain.invoices(), "tea")).isEqualTo("nobody 2");
		assertThat(as("bob", () -> read.call.apply(relaying, "tea"))).isEqualTo("bob 3");
	}

	@ParameterizedTest
	@EnumSource
	void otherClientsCache(Read read) {
		assertThat(read.call.apply(plain.invoices(), "tea")).isEqualTo("nobody 1");
		assertThat(read.call.apply(plain.invoices(), "tea")).isEqualTo("nobody 1");
		assertThat(read.call.apply(withFallback, "tea")).isEqualTo("nobody 1");
	}

	@ParameterizedTest
	@EnumSource
	void relayingClientEvictsWhatItChanges(Write write) {
		cache.put("tea", "old");
		cache.put("milk", "old");
		assertThat(as("ada", () -> write.call.apply(relaying, "tea"))).isEqualTo("ada 1");
		assertThat(cache.getNativeCache()).containsOnlyKeys("milk");
	}

	@Test
	void relayingClientDoesNotCacheAFailure() {
		down = true;
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> as("ada", () -> relaying.getResult("tea")));
		assertThat(cache.getNativeCache()).isEmpty();
	}

	@Test
	void eachSubscriberOfAnEvictingStreamKeepsItsUser() {
		Flux<String> stream = relaying.putFlux("tea");
		for (String user : List.of("ada", "bob")) {
			RpcContext caller = as(user, RpcContext::capture);
			assertThat(stream.contextWrite(caller::putInto).blockLast(SOON)).startsWith(user);
		}
	}

	@Test
	void clientWithCallLocalValuesSkipsTheCacheAndLogsThatOnce(CapturedOutput output) {
		Invoices invoices = startFront(Tenant.class).invoices();
		assertThat(List.of(invoices.get("tea"), invoices.get("tea"), invoices.getSync("tea")))
			.containsExactly("nobody 1", "nobody 2", "nobody 3");
		assertThat(output).containsOnlyOnce("Calls to 'cached.Invoices' skip @Cacheable")
			.containsPattern("INFO .* send RpcCallLocal values");
	}

	@Test
	@SuppressWarnings("try")
	void callsWithTagsSkipTheCache() {
		Invoices invoices = plain.invoices();
		cache.put("tea", "old");
		assertThat(plain.tagged().get("tea")).isEqualTo("nobody 1");
		assertThat(invoices.getWithKey("tea", ZONE)).isEqualTo("nobody 2");
		assertThat(invoices.getMono("tea").contextWrite(ZONE::putInto).block(SOON)).isEqualTo("nobody 3");
		try (RpcContext.Scope scope = ZONE.makeCurrent()) {
			assertThat(invoices.get("tea")).isEqualTo("nobody 4");
			assertThat(invoices.getResult("tea")).isEqualTo("nobody 5");
		}
		assertThat(invoices.getWithKey("tea", RpcContext.ofDeadlineAfter(SOON))).isEqualTo("old");
	}

	@Test
	void contextInTheDefaultKeyOfAClientAddsNoEntry() {
		plain.invoices().getWithContext("tea", RpcContext.ofDeadlineAfter(SOON));
		assertThat(cache.getNativeCache()).isEmpty();
		plain.invoices().getWithContext("tea", null);
		assertThat(cache.getNativeCache()).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource
	void resultOfAFallbackIsNotStored(Read read) {
		down = true;
		assertThat(read.call.apply(withFallback, "tea")).isEqualTo("fallback");
		assertThat(cache.getNativeCache()).isEmpty();
		down = false;
		assertThat(read.call.apply(withFallback, "tea")).isEqualTo("nobody 1");
		assertThat(read.call.apply(withFallback, "tea")).isEqualTo("nobody 1");
	}

	@ParameterizedTest
	@EnumSource
	void changeWithAFallbackEvictsItsKey(Write write) {
		cache.put("tea", "old");
		down = true;
		assertThat(write.call.apply(withFallback, "tea")).isEqualTo("fallback");
		assertThat(cache.getNativeCache()).isEmpty();
	}

	@Test
	void defaultKeyWithTheCallerPreventsTheStartupOfAService() {
		assertThatException().isThrownBy(() -> nodes.start(Caching.class, (builder) -> builder.sources(Profiles.class)))
			.havingRootCause()
			.withMessageContaining("cache key of 'cached.Profile.byPrincipal'")
			.withMessageContaining("cache key of 'cached.Profile.byContext'")
			.withMessageContaining("Set 'key'")
			.satisfies((ex) -> assertThat(ex).message().doesNotContain("byName", "byGenerator", "clear"));
	}

	@Test
	void defaultKeyWithAPrincipalAddsAnEntryForEachTokenAndCanBeShared() {
		Profile profile = startProfiles(Tokens.class, "--rpcnet.warnings.ignore=shared-cache");
		as("ada", () -> profile.byPrincipal(null));
		Tokens.as(Tokens.of("ada", Tokens.Kind.SUBCLASS), () -> profile.byPrincipal(null));
		assertThat(cache.getNativeCache()).hasSize(2);
		// The parameter is null for a principal of another type
		for (String user : List.of("ada", "bob")) {
			assertThat(Tokens.as(Tokens.of(user, Tokens.Kind.CUSTOM), () -> profile.byPrincipal(null)))
				.isEqualTo("ada 3");
		}
	}

	@Test
	void serviceWithItsOwnKeyGeneratorStarts() {
		Profile profile = startProfiles(UserKeys.class);
		assertThat(List.of("ada", "bob", "ada")).map((user) -> as(user, () -> profile.byPrincipal(null)))
			.containsExactly("ada 1", "bob 2", "ada 1");
	}

	// In its own namespace, so that the service of another test gets no calls
	private static Profile startProfiles(Class<?> source, String... arguments) {
		return nodes
			.start(Caching.class,
					(builder) -> builder.sources(Profiles.class, Tokens.class, source)
						.properties(RELAY.substring(2),
								"rpcnet.cluster.namespace=" + source.getSimpleName().toLowerCase(Locale.ROOT)),
					arguments)
			.getBean(RpcClientFactory.class)
			.create(Profile.class);
	}

	private static <T> T as(String user, Supplier<T> task) {
		return Tokens.as(Tokens.of(user, Tokens.Kind.PLAIN), task);
	}

	private static String user() {
		return (RpcContext.current().principal() instanceof Authentication user && user.getPrincipal() instanceof Jwt)
				? user.getName() : "nobody";
	}

	private static String respond() {
		if (down) {
			throw new RpcException(RpcStatus.ABORTED, "The database restarts.");
		}
		return user() + " " + calls.incrementAndGet();
	}

	enum Read {

		BLOCKING(Invoices::get), SYNC(Invoices::getSync), DEFAULT_METHOD(Invoices::getByDefault),
		JCACHE(Invoices::getResult), FUTURE((invoices, id) -> invoices.getFuture(id).join()),
		SYNC_FUTURE((invoices, id) -> invoices.getSyncFuture(id).join()),
		MONO((invoices, id) -> invoices.getMono(id).block(SOON)),
		SYNC_MONO((invoices, id) -> invoices.getSyncMono(id).block(SOON)),
		FLUX((invoices, id) -> invoices.getFlux(id).blockLast(SOON)),
		SYNC_FLUX((invoices, id) -> invoices.getSyncFlux(id).blockLast(SOON));

		final BiFunction<Invoices, String, String> call;

		Read(BiFunction<Invoices, String, String> call) {
			this.call = call;
		}

	}

	enum Write {

		PUT(Invoices::put), PUT_FUTURE((invoices, id) -> invoices.putFuture(id).join()),
		PUT_MONO((invoices, id) -> invoices.putMono(id).block(SOON)),
		PUT_FLUX((invoices, id) -> invoices.putFlux(id).blockLast(SOON)), EVICT(Invoices::evict),
		JCACHE_PUT((invoices, id) -> invoices.putValue(id, "new")), JCACHE_REMOVE(Invoices::remove),
		EVICT_FLUX((invoices, id) -> invoices.evictFlux(id).blockLast(SOON));

		final BiFunction<Invoices, String, String> call;

		Write(BiFunction<Invoices, String, String> call) {
			this.call = call;
		}

	}

	@RpcContract(name = "cached.Invoices")
	interface Invoices {

		@Cacheable("invoices")
		String secured(String id);

		@Cacheable(cacheNames = "invoices", key = "#p0")
		String getWithKey(String id, RpcContext context);

		@Cacheable("invoices")
		String getWithContext(String id, RpcContext context);

		@Cacheable("invoices")
		String get(String id);

		@Cacheable("invoices")
		CompletableFuture<String> getFuture(String id);

		@Cacheable("invoices")
		Mono<String> getMono(String id);

		@Cacheable("invoices")
		Flux<String> getFlux(String id);

		@Cacheable(cacheNames = "invoices", sync = true)
		String getSync(String id);

		@Cacheable(cacheNames = "invoices", sync = true)
		CompletableFuture<String> getSyncFuture(String id);

		@Cacheable(cacheNames = "invoices", sync = true)
		Mono<String> getSyncMono(String id);

		@Cacheable(cacheNames = "invoices", sync = true)
		Flux<String> getSyncFlux(String id);

		@CachePut("invoices")
		String put(String id);

		@CachePut("invoices")
		CompletableFuture<String> putFuture(String id);

		@CachePut("invoices")
		Mono<String> putMono(String id);

		@CachePut("invoices")
		Flux<String> putFlux(String id);

		@CacheEvict("invoices")
		String evict(String id);

		@CacheEvict("invoices")
		Flux<String> evictFlux(String id);

		@CacheResult(cacheName = "invoices", exceptionCacheName = "invoices")
		String getResult(String id);

		@javax.cache.annotation.CachePut(cacheName = "invoices")
		String putValue(String id, @CacheValue String value);

		@CacheRemove(cacheName = "invoices")
		String remove(String id);

		@Cacheable("invoices")
		default String getByDefault(String id) {
			return get(id);
		}

	}

	static class Responses implements Invoices {

		private final Supplier<String> response;

		Responses(Supplier<String> response) {
			this.response = response;
		}

		@Override
		public String secured(String id) {
			return this.response.get();
		}

		@Override
		public String getWithKey(String id, RpcContext context) {
			return this.response.get();
		}

		@Override
		public String getWithContext(String id, RpcContext context) {
			return this.response.get();
		}

		@Override
		public String get(String id) {
			return this.response.get();
		}

		@Override
		public CompletableFuture<String> getFuture(String id) {
			return CompletableFuture.completedFuture(this.response.get());
		}

		@Override
		public Mono<String> getMono(String id) {
			return Mono.just(this.response.get());
		}

		@Override
		public Flux<String> getFlux(String id) {
			return Flux.just(this.response.get());
		}

		@Override
		public String getSync(String id) {
			return this.response.get();
		}

		@Override
		public CompletableFuture<String> getSyncFuture(String id) {
			return CompletableFuture.completedFuture(this.response.get());
		}

		@Override
		public Mono<String> getSyncMono(String id) {
			return Mono.just(this.response.get());
		}

		@Override
		public Flux<String> getSyncFlux(String id) {
			return Flux.just(this.response.get());
		}

		@Override
		public String put(String id) {
			return this.response.get();
		}

		@Override
		public CompletableFuture<String> putFuture(String id) {
			return CompletableFuture.completedFuture(this.response.get());
		}

		@Override
		public Mono<String> putMono(String id) {
			return Mono.just(this.response.get());
		}

		@Override
		public Flux<String> putFlux(String id) {
			return Flux.just(this.response.get());
		}

		@Override
		public String getResult(String id) {
			return this.response.get();
		}

		@Override
		public String putValue(String id, String value) {
			return this.response.get();
		}

		@Override
		public String remove(String id) {
			return this.response.get();
		}

		@Override
		public String evict(String id) {
			return this.response.get();
		}

		@Override
		public Flux<String> evictFlux(String id) {
			return Flux.just(this.response.get());
		}

	}

	@RpcService
	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import(Tokens.class)
	static class Service extends Responses {

		Service() {
			super(CachedContractTests::respond);
		}

		@Override
		@PreAuthorize("#customer == authentication.name")
		public String secured(String customer) {
			return respond();
		}

	}

	static class Fallback implements RpcFallback<Invoices> {

		@Override
		public Invoices create(Throwable cause) {
			return new Responses(() -> "fallback");
		}

	}

	record Front(@RpcClient Invoices invoices, @RpcClient(tags = "zone=a") Invoices tagged) {
	}

	@EnableCaching
	@EnableAutoConfiguration
	static class Caching {

		@Bean
		CacheManager caches() {
			SimpleCacheManager caches = new SimpleCacheManager();
			caches.setCaches(List.of(cache));
			return caches;
		}

	}

	static class Tenant implements RpcCallLocal<String> {

		@Override
		public String get() {
			return null;
		}

		@Override
		public void set(String value) {
		}

		@Override
		public void send(String value, RpcContext.Builder call) {
		}

		@Override
		public String receive(RpcContext call) {
			return null;
		}

	}

	@RpcContract(name = "cached.Profile")
	interface Profile {

		String byPrincipal(JwtAuthenticationToken caller);

		String byContext(RpcContext context);

		String byName(Principal caller);

		String byGenerator(RpcContext context);

		String clear(Principal caller);

	}

	@RpcService
	static class Profiles implements Profile {

		@Override
		@Cacheable("invoices")
		public String byPrincipal(JwtAuthenticationToken caller) {
			return respond();
		}

		@Override
		@Cacheable("invoices")
		public String byContext(RpcContext context) {
			return respond();
		}

		@Override
		@Cacheable(cacheNames = "invoices", key = "#caller.name")
		public String byName(Principal caller) {
			return respond();
		}

		@Override
		@Cacheable(cacheNames = "invoices", keyGenerator = "keys")
		public String byGenerator(RpcContext context) {
			return respond();
		}

		@Override
		@CacheEvict(cacheNames = "invoices", allEntries = true)
		public String clear(Principal caller) {
			return respond();
		}

	}

	static class UserKeys implements CachingConfigurer {

		@Override
		public KeyGenerator keyGenerator() {
			return (target, method, arguments) -> user();
		}

	}

}
