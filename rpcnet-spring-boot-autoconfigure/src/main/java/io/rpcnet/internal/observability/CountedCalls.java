package io.rpcnet.internal.observability;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * Counts calls, of services and to other nodes.
 */
@FunctionalInterface
public interface CountedCalls {

	/**
	 * Return all calls since startup. The difference of two results is what happened
	 * between them.
	 * @return the calls
	 */
	Calls count();

	/**
	 * The calls until a certain time.
	 *
	 * @param time the time
	 * @param received the calls to services of this node, by contract
	 * @param sent the calls to other nodes, by label
	 * @param methods the calls that this node handled itself, for each method that had
	 * any
	 */
	record Calls(Instant time, List<Received> received, List<Sent> sent, List<MethodCalls> methods) {

	}

	/**
	 * The calls to a contract.
	 *
	 * @param contract the name of the contract
	 * @param requests the calls that have ended
	 * @param failures those that failed through no fault of the caller
	 * @param timed those with a latency, which excludes streams and rejected calls
	 * @param within how many of these took at most so many milliseconds
	 */
	record Received(String contract, long requests, long failures, long timed, SortedMap<Long, Long> within) {

	}

	/**
	 * The calls to a method, in all versions of its contract.
	 *
	 * @param route the contract and the method
	 * @param requests the calls that have ended
	 * @param failures those that failed through no fault of the caller
	 * @param callerErrors those that failed because of the caller, including business
	 * errors
	 * @param timed those with a latency, which excludes streams and rejected calls
	 * @param micros the sum of their latencies, in microseconds
	 * @param within how many of them took at most so many milliseconds
	 */
	record MethodCalls(String route, long requests, long failures, long callerErrors, long timed, long micros,
			SortedMap<Long, Long> within) {

	}

	/**
	 * The calls to a node.
	 *
	 * @param node the label of the node
	 * @param requests the calls that it has responded to
	 * @param failures those that failed through no fault of the caller
	 * @param refusals those that it rejected because of the caller's identity
	 * @param micros how long callers waited in all, in microseconds
	 * @param within how many took at most so many milliseconds
	 */
	record Sent(String node, long requests, long failures, long refusals, long micros, SortedMap<Long, Long> within) {

	}

}
