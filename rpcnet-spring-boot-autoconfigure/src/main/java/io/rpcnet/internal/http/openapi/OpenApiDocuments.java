package io.rpcnet.internal.http.openapi;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContract;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Creates the OpenAPI document off the event loop, and keeps it until the offered
 * contracts change. Thread-safe.
 */
public final class OpenApiDocuments implements SmartInitializingSingleton {

	private final HttpSettings settings;

	private final OfferedContracts contracts;

	private final String title;

	private final AtomicReference<@Nullable Cached> cached = new AtomicReference<>();

	public OpenApiDocuments(HttpSettings settings, OfferedContracts contracts, Environment environment) {
		this.settings = settings;
		this.contracts = contracts;
		this.title = environment.getProperty("spring.application.name", "RpcNet");
	}

	// Reports the names that collide. A director does so when the document is first read
	@Override
	public void afterSingletonsInstantiated() {
		if (!this.contracts.forwards()) {
			get().block();
		}
	}

	/** Return the document as JSON. */
	public Mono<byte[]> get() {
		return this.contracts.all().flatMap(this::describe);
	}

	private Mono<byte[]> describe(List<OfferedContract> offered) {
		Cached current = this.cached
			.updateAndGet((last) -> (last != null && last.describes(offered)) ? last : prepare(offered));
		return Objects.requireNonNull(current).json();
	}

	private Cached prepare(List<OfferedContract> offered) {
		Mono<byte[]> json = Mono.fromSupplier(
				() -> OpenApiDocument.of(this.title, this.settings.path(), offered, this.settings::isAnonymous)
					.toString()
					.getBytes(StandardCharsets.UTF_8));
		// Unlike cache(), this operator does not keep a failure
		return new Cached(offered, json.subscribeOn(RpcScheduler.REQUESTS.get()).cacheInvalidateIf((value) -> false));
	}

	private record Cached(List<OfferedContract> contracts, Mono<byte[]> json) {

		// By identity, because equals would compare all schemas on the event loop
		boolean describes(List<OfferedContract> others) {
			return others.size() == this.contracts.size()
					&& IntStream.range(0, others.size()).allMatch((i) -> others.get(i) == this.contracts.get(i));
		}

	}

}
