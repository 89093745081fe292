package io.rpcnet.internal.server;

import java.util.IdentityHashMap;
import java.util.Map;

import io.rpcnet.CallLabels;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * The logging labels of the calls over one connection, created once per method. For the
 * connection's event loop only.
 */
final class ConnectionLabels {

	private final Map<ServiceMethod, CallLabels> methods = new IdentityHashMap<>();

	private final String peer;

	private final LabelSource worker;

	ConnectionLabels(RpcPeer peer, LabelSource worker) {
		this.peer = CallLabels.peer(peer.address());
		this.worker = worker;
	}

	CallLabels of(ServiceMethod method) {
		CallLabels known = this.methods.get(method);
		if (known == null) {
			known = method.labels(this.peer, this.worker.label());
			this.methods.put(method, known);
		}
		return known;
	}

	CallLabels unknown() {
		return new CallLabels(CallMonitor.UNKNOWN, CallMonitor.UNKNOWN, this.peer, this.worker.label());
	}

}
