package io.rpcnet.internal.observability;

import java.util.Locale;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;

/**
 * The meters of calls: by method, by called node, and of denied access. None is
 * registered before there is a service or a client.
 *
 * @param registry the registry of the meters
 * @param methods the meters of each method
 * @param nodes the meters of each called node
 */
public record CallMetrics(MeterRegistry registry, CallMonitor methods, MeteredNodes nodes)
		implements
			CallMonitor,
			NodeMonitor.Source,
			RejectedCallListener,
			CountedCalls,
			AutoCloseable {

	@Override
	public MethodMonitor monitor(Side side, String service, String method, Interaction interaction) {
		return this.methods.monitor(side, service, method, interaction);
	}

	@Override
	public NodeMonitor monitor(String label) {
		return this.nodes.monitor(label);
	}

	@Override
	public void rejected(RejectedCall call) {
		int dot = call.route().lastIndexOf('.');
		Counter.builder("rpc.refusals")
			.description("Calls that the caller is not authorized to make")
			.tag("service", call.route().substring(0, dot))
			.tag("method", call.route().substring(dot + 1))
			.tag("type", call.status().name().toLowerCase(Locale.ROOT))
			.tag("enforced", Boolean.toString(call.enforced()))
			.register(this.registry)
			.increment();
	}

	@Override
	public Calls count() {
		return new MeterCounts(this.registry).count();
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
