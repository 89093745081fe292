package io.rpcnet.internal.call;

import java.util.List;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;

/**
 * Observes the calls of this node, for example to count or log them. Beans of this type
 * are called when services and clients are created.
 */
@FunctionalInterface
public interface CallMonitor {

	/**
	 * The service and method name for requests to a route that does not exist. The names
	 * that the caller sent are not used.
	 */
	String UNKNOWN = "unknown";

	/**
	 * Return the monitor for the calls of one method. Called once for each method and
	 * side.
	 * @param side the side on which the calls are observed
	 * @param service the name of the contract, or {@link #UNKNOWN}
	 * @param method the name of the method, or {@link #UNKNOWN}
	 * @param interaction the interaction model of the calls
	 * @return the monitor
	 */
	MethodMonitor monitor(Side side, String service, String method, Interaction interaction);

	/**
	 * Return the monitor for the calls of one method.
	 * @param side the side on which the calls are observed
	 * @param method the method
	 * @return the monitor
	 */
	default MethodMonitor monitor(Side side, ContractMethod method) {
		return monitor(side, method.service(), method.name(), method.interaction());
	}

	/**
	 * Combine several monitors.
	 * @param monitors the monitors, which are called in this order
	 * @return a single monitor, which does nothing if the list is empty
	 */
	static CallMonitor of(List<CallMonitor> monitors) {
		List<CallMonitor> all = List.copyOf(monitors);
		return (side, service, method, interaction) -> MethodMonitor
			.of(all.stream().map((monitor) -> monitor.monitor(side, service, method, interaction)).toList());
	}

}
