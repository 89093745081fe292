package io.rpcnet.internal.operations.view;

import java.time.Instant;
import java.util.List;

import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.server.Callers;

/**
 * The {@code calls} view: the calls of a node since startup.
 *
 * @param time when the calls were counted
 * @param received the calls to services of this node, by contract
 * @param sent the calls to other nodes, by label
 * @param callers the callers that cannot be queried for the calls they make
 */
public record CallsView(Instant time, List<CountedCalls.Received> received, List<CountedCalls.Sent> sent,
		List<Callers.Caller> callers) {

	static CallsView of(TrafficReport report) {
		CountedCalls.Calls calls = report.calls();
		return new CallsView(calls.time(), calls.received(), calls.sent(), report.callers());
	}

}
