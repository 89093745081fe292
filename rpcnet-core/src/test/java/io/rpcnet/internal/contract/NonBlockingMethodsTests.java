package io.rpcnet.internal.contract;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcNonBlocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NonBlockingMethods} and {@link BlockingDeclarations}.
 */
class NonBlockingMethodsTests {

	@ParameterizedTest
	@MethodSource
	void annotationAppliesTo(Class<?> service, List<String> methods) {
		assertThat(find(service)).extracting(ContractMethod::name).containsExactlyInAnyOrderElementsOf(methods);
	}

	static Stream<Arguments> annotationAppliesTo() {
		return Stream.of(Arguments.of(Plain.class, List.of()), Arguments.of(OnMethod.class, List.of("read")),
				Arguments.of(OnClass.class, List.of("read", "write")), Arguments.of(OverridesMethod.class, List.of()),
				Arguments.of(OverridesInClass.class, List.of("read")),
				Arguments.of(Composed.class, List.of("read", "write")),
				Arguments.of(BesideTransaction.class, List.of("read")),
				Arguments.of(Rejecting.class, List.of("read", "write")), Arguments.of(Summing.class, List.of("later")));
	}

	@ParameterizedTest
	@MethodSource
	void wrongAnnotationIsRejected(Class<?> service, String message) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> find(service))
			.withMessageContainingAll("@RpcNonBlocking on ", message);
	}

	static Stream<Arguments> wrongAnnotationIsRejected() {
		String tests = NonBlockingMethodsTests.class.getName();
		return Stream.of(
				Arguments.of(TransactionalMethod.class,
						"@Transactional on " + tests + "$TransactionalMethod.write may wait"),
				Arguments.of(TransactionalClass.class, "@Transactional on " + tests + "$TransactionalClass may wait"),
				Arguments.of(TransactionalInterface.class, "@Transactional on " + tests + "$InTransaction may wait"),
				Arguments.of(InheritsTransaction.class, "'Store.write' would block an event loop"),
				Arguments.of(Jakarta.class, "@Transactional on"), Arguments.of(Retrying.class, "sleeps"),
				Arguments.of(Throttled.class, "waits for a permit"), Arguments.of(Waiting.class, "stream parameter"),
				Arguments.of(OnReactive.class, "always run on an event loop"),
				Arguments.of(OnHelper.class, "no exported method"),
				Arguments.of(OfEmptyBase.class, "no exported method"),
				Arguments.of(OfAnnotatedInterface.class, "not an interface"));
	}

	@Test
	void contractOfAClientMustNotHaveTheAnnotation() {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> Contract.of(Annotated.class))
			.withMessageContaining("$Annotated.ping has no effect");
	}

	private static Set<ContractMethod> find(Class<?> service) {
		return NonBlockingMethods.find(service, null, Contract.exportedBy(service));
	}

	interface Generic<T> {

		T read(T key);

	}

	@RpcContract
	interface Store extends Generic<String> {

		void write();

		Mono<Void> flush();

	}

	static class Plain implements Store {

		@Override
		public String read(String key) {
			return key;
		}

		@Override
		public void write() {
		}

		@Override
		public Mono<Void> flush() {
			return Mono.empty();
		}

	}

	static class OnMethod extends Plain {

		@Override
		@RpcNonBlocking
		public String read(String key) {
			return "";
		}

	}

	@RpcNonBlocking
	static class OnClass extends Plain {

	}

	static class OverridesMethod extends OnMethod {

		@Override
		public String read(String key) {
			return "slow";
		}

	}

	static class OverridesInClass extends OnClass {

		@Override
		public void write() {
		}

	}

	@RpcNonBlocking
	@Retention(RetentionPolicy.RUNTIME)
	@interface InMemory {

	}

	@InMemory
	static class Composed extends Plain {

	}

	static class BesideTransaction extends OnMethod {

		@Override
		@Transactional
		public void write() {
		}

	}

	@ConcurrencyLimit(limit = 1, policy = ConcurrencyLimit.ThrottlePolicy.REJECT)
	@RpcNonBlocking
	static class Rejecting extends Plain {

	}

	public static class Summing {

		@RpcNonBlocking
		public CompletableFuture<Long> later(Flux<Integer> items) {
			return items.count().toFuture();
		}

	}

	static class TransactionalMethod extends Plain {

		@Override
		@Transactional
		@RpcNonBlocking
		public void write() {
		}

	}

	@Transactional
	static class TransactionalClass extends OnMethod {

	}

	@Transactional
	interface InTransaction {

	}

	static class TransactionalInterface extends OnMethod implements InTransaction {

	}

	@RpcNonBlocking
	static class InheritsTransaction extends BesideTransaction {

	}

	@jakarta.transaction.Transactional
	static class Jakarta extends OnMethod {

	}

	@Retryable
	static class Retrying extends OnMethod {

	}

	@ConcurrencyLimit(1)
	static class Throttled extends OnMethod {

	}

	@RpcNonBlocking
	public static class Waiting {

		public long count(Flux<Integer> items) {
			return items.count().block();
		}

	}

	static class OnReactive extends Plain {

		@Override
		@RpcNonBlocking
		public Mono<Void> flush() {
			return Mono.never();
		}

	}

	public static class OnHelper extends Plain {

		@RpcNonBlocking
		public void help() {
		}

	}

	@RpcNonBlocking
	public abstract static class EmptyBase {

		public abstract void ping();

	}

	static class OfEmptyBase extends EmptyBase {

		@Override
		public void ping() {
		}

	}

	interface Annotated {

		@RpcNonBlocking
		void ping();

	}

	static class OfAnnotatedInterface extends Plain implements Annotated {

		@Override
		public void ping() {
		}

	}

}
