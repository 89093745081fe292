package io.rpcnet.internal.cli.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.terminal.Table;

/**
 * Combines the statistics of all nodes so that each call appears once, under its caller.
 * The caller's statistics are preferred, because they include failures and latencies. The
 * web UI applies the same rules in {@code flows.js}.
 */
public final class CallFlows {

	private final Map<String, Peer> byId = new HashMap<>();

	private final List<Peer> peers = new ArrayList<>();

	/**
	 * Create the flows of one interval.
	 * @param entries the {@code calls} view of each node
	 * @param calls returns the calls of an entry during the interval
	 */
	public CallFlows(List<Json> entries, Function<Json, NodeCalls> calls) {
		for (Json entry : entries) {
			Json node = entry.at("node");
			Peer peer = new Peer(node.text("id"), node.text("label"), calls.apply(entry));
			this.peers.add(peer);
			this.byId.put(peer.id(), peer);
		}
	}

	/**
	 * Return a row for each pair of a caller and a called node that had calls.
	 */
	public Table table() {
		Table table = new Table("FROM", "TO", "CALLS/S", "FAILED", "P99");
		Set<String> indirect = new HashSet<>();
		this.peers.forEach((peer) -> addReceived(table, peer, indirect));
		this.peers.forEach((peer) -> addSent(table, peer, indirect.contains(peer.id()) || peer.isAttached()));
		return table;
	}

	/**
	 * Add the calls that only the called node reports.
	 * @param indirect collects the ids of members that call this node by another name
	 */
	private void addReceived(Table table, Peer called, Set<String> indirect) {
		for (NodeCalls.Caller caller : called.calls().callers()) {
			long external = caller.requests();
			for (Map.Entry<String, Long> node : caller.nodes().entrySet()) {
				Peer member = this.byId.get(node.getKey());
				if (member != null) {
					external -= node.getValue();
					if (!member.calls().sent().containsKey(called.label())) {
						indirect.add(member.id());
						addCount(table, member.label(), called, node.getValue());
					}
				}
			}
			addCount(table, caller.name().isEmpty() ? "no certificate" : caller.name(), called, external);
		}
	}

	private static void addCount(Table table, String caller, Peer called, long requests) {
		if (requests > 0) {
			table.add(caller, called.label(), called.calls().perSecond(requests), "", "");
		}
	}

	/**
	 * Add the calls that their caller reports.
	 * @param indirect whether directors have already reported its calls to addresses
	 */
	private void addSent(Table table, Peer caller, boolean indirect) {
		caller.calls().sent().forEach((label, sent) -> {
			if (sent.requests() > 0 && (!indirect || isMember(label))) {
				table.add(caller.label(), label, caller.calls().perSecond(sent.requests()), sent.failed(),
						sent.slowest());
			}
		});
		double unsent = caller.calls().unsent();
		if (unsent > 0) {
			table.add(caller.label(), "(no node)", NodeCalls.rate(unsent), "100 %", "");
		}
	}

	private boolean isMember(String label) {
		return this.peers.stream().anyMatch((peer) -> peer.label().equals(label));
	}

	private record Peer(String id, String label, NodeCalls calls) {

		boolean isAttached() {
			return NodeIds.isAttached(this.id);
		}

	}

}
