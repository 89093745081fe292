package io.rpcnet.internal.operations.view;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.beans.factory.ObjectProvider;

import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.diagnosis.RecentReport;
import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.operations.view.NodeViews.InFlight;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wiring.ClientRuntime;

/**
 * Describes the calls and connections of this node.
 *
 * @param outgoing returns the connections of clients, without creating them
 * @param clients returns the runtime of clients, if it exists
 * @param server the runtime of the server, missing without a listener
 * @param limits counts in-flight calls, missing without a listener
 * @param counted counts the calls since startup, missing without metrics
 * @param recentCalls records the latest calls
 */
public record TrafficReport(Supplier<List<ClientConnections>> outgoing, Supplier<List<ClientRuntime>> clients,
		ObjectProvider<ServerRuntime> server, ObjectProvider<RequestLimits> limits,
		ObjectProvider<CountedCalls> counted, ObjectProvider<RecentCalls> recentCalls) {

	Stream<ClientConnections.Connection> connections() {
		return this.outgoing.get().stream().flatMap((connections) -> connections.all().stream());
	}

	int openConnections() {
		return this.clients.get().stream().mapToInt(ClientRuntime::openConnections).sum();
	}

	InFlight inFlight() {
		RequestLimits limits = this.limits.getIfAvailable();
		int outgoing = connections().mapToInt(ClientConnections.Connection::inFlight).sum();
		return (limits != null) ? new InFlight(limits.inFlight().requests(), limits.inFlight().streams(), outgoing)
				: new InFlight(0, 0, outgoing);
	}

	CountedCalls.Calls calls() {
		CountedCalls counted = this.counted.getIfAvailable();
		return (counted != null) ? counted.count()
				: new CountedCalls.Calls(Instant.now().truncatedTo(ChronoUnit.MILLIS), List.of(), List.of(), List.of());
	}

	RecentReport recent(boolean detailed) {
		return this.recentCalls.getObject().report(detailed);
	}

	List<Callers.Caller> callers() {
		return this.server.stream().flatMap((server) -> server.callers().all().stream()).toList();
	}

}
