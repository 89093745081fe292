package io.rpcnet.internal.operations.view;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.diagnosis.RecentReport;
import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.operations.view.NodeViews.InFlight;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;

/**
 * Describes the calls and connections of this node.
 *
 * @param beans provides the counters and connections, each of which may be missing
 */
public record TrafficReport(ConfigurableListableBeanFactory beans) {

	// Reading a view must not create the connections: the first client does
	Stream<ClientConnections.Connection> connections() {
		return Stream.of(this.beans.getBeanNamesForType(ClientConnections.class, true, false))
			.filter(this.beans::containsSingleton)
			.flatMap((name) -> this.beans.getBean(name, ClientConnections.class).all().stream());
	}

	InFlight inFlight() {
		InFlightCalls calls = RequestLimits.callsIn(this.beans);
		return new InFlight(calls.requests(), calls.streams(),
				connections().mapToInt(ClientConnections.Connection::inFlight).sum());
	}

	CountedCalls.Calls calls() {
		CountedCalls counted = this.beans.getBeanProvider(CountedCalls.class).getIfAvailable();
		return (counted != null) ? counted.count()
				: new CountedCalls.Calls(Instant.now().truncatedTo(ChronoUnit.MILLIS), List.of(), List.of(), List.of());
	}

	RecentReport recent(boolean detailed) {
		return this.beans.getBean(RecentCalls.class).report(detailed);
	}

	List<Callers.Caller> callers() {
		return this.beans.getBeanProvider(ServerRuntime.class)
			.stream()
			.flatMap((server) -> server.callers().all().stream())
			.toList();
	}

}
