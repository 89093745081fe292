package io.rpcnet.internal.client;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.MethodLatency;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.client.result.PendingCalls;
import io.rpcnet.internal.client.settings.CallSettings;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.credentials.CachedToken;
import io.rpcnet.internal.credentials.TokenRelay;
import io.rpcnet.internal.credentials.TokenSource;
import io.rpcnet.internal.security.VoucherSource;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * One method of a typed client: everything that is the same for all of its calls.
 *
 * @param contractMethod the method of the contract
 * @param version the contract's version
 * @param codec encodes arguments and decodes results
 * @param selector chooses the node
 * @param policy returns the policy of a new call
 * @param interceptors the interceptors, outermost first
 * @param monitor records each call that is sent
 * @param tracer creates the spans of calls, or null without tracing
 * @param tokens supplies the token of each request, or null when requests carry none
 * @param callers finds the caller on whose behalf a call is made
 * @param ownToken the application's own token, if calls are made with it: sent with the
 * request or with the connection; otherwise null
 * @param vouchers supplies what attached workers get instead of a token, or null if they
 * get the token
 * @param budget limits the retries of the contract
 * @param latency the mean latency of its calls, which all copies share
 * @param warnings warns of calls that get the wrong context
 * @param pending counts the calls that a shutdown waits for
 * @param window bounds the unanswered calls of a typed client's one-way method, or null
 */
public record ClientMethod(ContractMethod contractMethod, int version, MethodCodec codec, NodeSelector selector,
		Supplier<Policy> policy, List<RpcClientInterceptor> interceptors, MethodMonitor monitor,
		@Nullable CallTracer tracer, @Nullable TokenSource tokens, CallerResolver callers,
		@Nullable CachedToken ownToken, @Nullable VoucherSource vouchers, RetryBudget budget, MethodLatency latency,
		CallerWarnings warnings, PendingCalls.Counter pending, @Nullable OneWayWindow window) {

	/**
	 * Create the method of a director, which has neither interceptors nor its own tokens.
	 */
	public static ClientMethod forwarded(ContractMethod method, int version, MethodCodec codec, NodeSelector selector,
			Supplier<Policy> policy, MethodMonitor monitor, @Nullable CallTracer tracer,
			@Nullable VoucherSource vouchers, RetryBudget budget) {
		return new ClientMethod(method, version, codec, selector, policy, List.of(), monitor, tracer, null,
				CallerResolver.NONE, null, vouchers, budget, new MethodLatency(), new CallerWarnings(),
				new PendingCalls().of(method.route()), null);
	}

	/**
	 * Return whether calls to a node go without the application's token or a relayed one.
	 * Any other token is configured for this contract alone, and is always sent.
	 * @param names the names in the node's certificate, or null if they are unknown
	 */
	boolean withholdsToken(@Nullable List<String> names) {
		boolean common = (this.tokens != null) ? this.tokens instanceof TokenRelay : this.ownToken != null;
		return common && this.selector.workers().withholdsToken(names);
	}

	/** Return whether calls send the token or the call-local values of their caller. */
	public boolean sendsCaller() {
		return this.callers.relays() || this.callers.sendsValues();
	}

	/** Return the context argument of a call, or null. */
	@Nullable RpcContext contextArgument(@Nullable Object[] arguments) {
		int position = this.contractMethod.contextPosition();
		return (position >= 0) ? (RpcContext) arguments[position] : null;
	}

	/** Return whether each subscriber of the result determines the caller of its call. */
	boolean followsSubscriber(@Nullable Object[] arguments) {
		return this.contractMethod.result().style() == ResultStyle.REACTIVE
				&& !InternalRpcContext.namesCaller(contextArgument(arguments));
	}

	/**
	 * Begin to resolve the caller of an invocation, on the invoking thread.
	 * @param scoped whether code of the application runs in the scope of that caller
	 */
	public CallerLookup lookUp(@Nullable Object[] arguments, boolean scoped) {
		CallerLookup lookup = new CallerLookup(this.callers, contextArgument(arguments), scoped);
		ResultStyle style = this.contractMethod.result().style();
		if (!style.isReactive()) {
			return lookup.forInvocation(Context.empty());
		}
		ReactiveAdapter adapter = this.contractMethod.result().adapter();
		return ((adapter == null || Publishers.isFlow(adapter)) ? lookup.forCoroutine() : lookup).forPublisher();
	}

	/** Resolve the caller of a subscription. */
	public CallerSnapshot resolve(CallerLookup lookup, ContextView reactor) {
		CallerSnapshot caller = lookup.resolve(reactor);
		if (sendsCaller()) {
			this.warnings.checkOperatorThread(this.contractMethod.route(), caller, reactor);
		}
		return caller;
	}

	/** Return the scope of a caller that this thread has resolved. */
	public CallerScope scope(CallerSnapshot caller, ContextView reactor) {
		return new CallerScope(caller, reactor, (this.tracer != null) ? this.tracer.unobserved() : null);
	}

	public ClientMethod with(Supplier<Policy> policy) {
		return new ClientMethod(this.contractMethod, this.version, this.codec, this.selector, policy, this.interceptors,
				this.monitor, this.tracer, this.tokens, this.callers, this.ownToken, this.vouchers, this.budget,
				this.latency, this.warnings, this.pending, this.window);
	}

	public ClientMethod with(NodeSelector selector) {
		return new ClientMethod(this.contractMethod, this.version, this.codec, selector, this.policy, this.interceptors,
				this.monitor, this.tracer, this.tokens, this.callers, this.ownToken, this.vouchers, this.budget,
				this.latency, this.warnings, this.pending, this.window);
	}

	/**
	 * What a refresh may change. A call reads it once, and keeps it for all its attempts.
	 *
	 * @param settings the timeout, tags and retries
	 * @param metadata writes the metadata of requests, which tells directors whether they
	 * may retry
	 */
	public record Policy(CallSettings settings, RouteMetadata metadata) {
	}

}
