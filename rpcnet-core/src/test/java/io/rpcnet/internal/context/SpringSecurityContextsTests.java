package io.rpcnet.internal.context;

import java.util.concurrent.CompletableFuture;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.context.SecurityContextImpl;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.security.Caller;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SpringSecurityContexts} on shared threads, and with strategies other
 * than Spring Security's default.
 */
@SuppressWarnings("try")
class SpringSecurityContextsTests {

	private static final Authentication ALICE = new TestingAuthenticationToken("alice", null, "user");

	private static final Authentication BOB = new TestingAuthenticationToken("bob", null, "user");

	private final CallIdentity alice = () -> ALICE;

	private SecurityContextHolderStrategy before;

	@BeforeEach
	void remember() {
		this.before = SecurityContextHolder.getContextHolderStrategy();
	}

	@AfterEach
	void restore() {
		SecurityContextHolder.clearContext();
		SecurityContextHolder.setContextHolderStrategy(this.before);
	}

	private static CallerContexts contexts() {
		return new SpringSecurityContexts(null);
	}

	private static Authentication current() {
		return SecurityContextHolder.getContext().getAuthentication();
	}

	@Test
	void callerReplacesTheReactiveSecurityContextOfAWebFilter() {
		Context ofFilter = ReactiveSecurityContextHolder.withAuthentication(BOB);
		Mono<Authentication> seen = ReactiveSecurityContextHolder.getContext().map(SecurityContext::getAuthentication);
		assertThat(seen.contextWrite(contexts().putInto(ofFilter, this.alice)).block()).isSameAs(ALICE);
		assertThat(seen.contextWrite(contexts().putInto(ofFilter, Caller.NOBODY)).block()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "MODE_THREADLOCAL,true", "MODE_THREADLOCAL,false", "MODE_INHERITABLETHREADLOCAL,true",
			"MODE_INHERITABLETHREADLOCAL,false",
			"io.rpcnet.internal.context.SpringSecurityContextsTests$OwnStrategy,true" })
	void whenACallIsOverThenNothingOfItIsLeft(String strategy, boolean ownsThread) {
		SecurityContextHolder.setStrategyName(strategy);
		CallerContexts contexts = contexts();
		try (RpcContext.Scope scope = contexts.set(this.alice, ownsThread)) {
			assertThat(current()).isSameAs(ALICE);
			SecurityContextHolder.getContext().setAuthentication(BOB);
		}
		assertThat(current()).isNull();
		assertThat(
				CompletableFuture.supplyAsync(SpringSecurityContextsTests::current, (task) -> new Thread(task).start())
					.join())
			.isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "MODE_THREADLOCAL", "MODE_INHERITABLETHREADLOCAL" })
	void whenTheThreadBelongsToSomebodyElseThenHeIsBackAfterwards(String strategy) {
		SecurityContextHolder.setStrategyName(strategy);
		SecurityContext own = new SecurityContextImpl(BOB);
		SecurityContextHolder.setContext(own);
		try (RpcContext.Scope scope = contexts().set(Caller.NOBODY, false)) {
			assertThat(current()).isNull();
		}
		assertThat(SecurityContextHolder.getContext()).isSameAs(own);
	}

	@Test
	void whenTheStrategyIsABeanThenItKnowsTheCallerAsWell() {
		OwnStrategy bean = new OwnStrategy();
		try (RpcContext.Scope scope = new SpringSecurityContexts(bean).set(this.alice, true)) {
			assertThat(bean.getContext().getAuthentication()).isSameAs(ALICE);
			assertThat(current()).isSameAs(ALICE);
		}
		assertThat(bean.getContext().getAuthentication()).isNull();
		assertThat(current()).isNull();
	}

	@Test
	void whenTheProcessHasOneUserThenCallsDoNotChangeHim() {
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_GLOBAL);
		SecurityContextHolder.setContext(new SecurityContextImpl(BOB));
		try (RpcContext.Scope scope = contexts().set(this.alice, true)) {
			assertThat(current()).isSameAs(BOB);
		}
		assertThat(current()).isSameAs(BOB);
	}

	@Test
	void whenNobodyCallsThenThreadsThatTheReactorContextReachesForgetWhoWasThere() {
		Context reactor = contexts().putInto(Context.empty(), Caller.NOBODY);
		SecurityContextHolder.setContext(new SecurityContextImpl(BOB));
		try (ContextSnapshot.Scope scope = ContextSnapshotFactory.builder().build().setThreadLocalsFrom(reactor)) {
			assertThat(current()).isNull();
		}
		assertThat(current()).isEqualTo(BOB);
	}

	/**
	 * A strategy as an application may write it.
	 */
	public static final class OwnStrategy implements SecurityContextHolderStrategy {

		private final ThreadLocal<SecurityContext> current = ThreadLocal.withInitial(SecurityContextImpl::new);

		@Override
		public void clearContext() {
			this.current.remove();
		}

		@Override
		public SecurityContext getContext() {
			return this.current.get();
		}

		@Override
		public void setContext(SecurityContext context) {
			this.current.set(context);
		}

		@Override
		public SecurityContext createEmptyContext() {
			return new SecurityContextImpl();
		}

	}

}
