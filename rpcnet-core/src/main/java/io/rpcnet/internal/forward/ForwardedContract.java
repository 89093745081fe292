package io.rpcnet.internal.forward;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.MethodAwareSelector;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.client.RetryBudget;
import io.rpcnet.internal.client.settings.CallSettings;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.security.VoucherSource;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * One version of a contract whose calls are passed on, or all of its versions.
 */
final class ForwardedContract {

	private final NodeSelector selector;

	private final NodeSelector immediateSelector;

	private final Refreshable<ClientSettings> settings;

	private final @Nullable CallTracer tracer;

	private final @Nullable VoucherSource vouchers;

	private final RetryBudget budget;

	private final Map<Interaction, ContractMethod> methods;

	private final Map<Interaction, MethodMonitor> monitors = new EnumMap<>(Interaction.class);

	private volatile boolean used;

	/**
	 * Create the contract.
	 * @param name the name of the contract
	 * @param selector finds the node for each call of this region's clients
	 * @param settings determine when repeatable calls are retried. Others are retried
	 * only if they were not executed
	 * @param tracer creates the spans of its calls, or null without tracing
	 * @param vouchers supplies what attached workers get instead of a token, or null if
	 * they get the token
	 */
	ForwardedContract(String name, NodeSelector selector, Refreshable<ClientSettings> settings, CallMonitor monitor,
			@Nullable CallTracer tracer, @Nullable VoucherSource vouchers) {
		this.selector = selector;
		this.immediateSelector = new ImmediateSelector(selector.workers());
		this.settings = settings;
		this.tracer = tracer;
		this.vouchers = vouchers;
		this.budget = new RetryBudget(System.nanoTime());
		this.methods = AnyContract.methods(name);
		this.methods
			.forEach((interaction, method) -> this.monitors.put(interaction, monitor.monitor(Side.FORWARD, method)));
	}

	/** Return the selector of the workers in this region. */
	LoadBalancingSelector workers() {
		return this.selector.workers();
	}

	/** Record that a call is forwarded. */
	void use() {
		// Read first, as writing a volatile field costs more
		if (!this.used) {
			this.used = true;
		}
	}

	/** Return whether a call was forwarded since this method was last called. */
	boolean getAndClearUsed() {
		boolean before = this.used;
		this.used = false;
		return before;
	}

	/** Remove the metrics, which all versions of the contract share. */
	void forgetMetrics() {
		this.monitors.values().forEach(MethodMonitor::forget);
	}

	private Supplier<ClientMethod.Policy> policy(CallMetadata request, @Nullable String dataMimeType) {
		boolean repeatable = request.repeatable();
		RouteMetadata metadata = new RouteMetadata(request.route(), request.version(), dataMimeType, repeatable,
				request.arguments(), request.signature(), request.parameters());
		return this.settings.derive((current) -> {
			RetryPolicy retry = current.contract(workers().contract()).retry();
			return new ClientMethod.Policy(new CallSettings(Duration.ZERO, "", false, Map.of(),
					repeatable ? retry.forwarded() : retry.limitedTo(1)), metadata);
		});
	}

	/**
	 * Return the method that a request calls.
	 * @param dataMimeType the format to name in requests, or null for the connection's
	 */
	ClientMethod method(CallMetadata request, @Nullable String dataMimeType, Interaction interaction,
			MethodCodec codec) {
		return ClientMethod.forwarded(Objects.requireNonNull(this.methods.get(interaction)), request.version(), codec,
				new MethodAwareSelector(request.fromRegion() ? this.immediateSelector : this.selector, request.route(),
						request.version(), request.signature()),
				policy(request, dataMimeType), Objects.requireNonNull(this.monitors.get(interaction)), this.tracer,
				this.vouchers, this.budget);
	}

}
