package io.rpcnet.internal.context;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;

/**
 * The metadata of an incoming call, which records the entries that {@link RpcCallLocal}
 * beans read. A handler that passes its context on must not forward these: the next
 * service may trust this one, although a bean has not accepted the caller's claim.
 */
final class ReceivedClaims extends AbstractMap<String, String> {

	private final Map<String, String> entries;

	private final Set<Object> read = ConcurrentHashMap.newKeySet();

	ReceivedClaims(Map<String, String> entries) {
		this.entries = entries;
	}

	@Override
	public @Nullable String get(Object key) {
		this.read.add(key);
		return this.entries.get(key);
	}

	@Override
	public boolean containsKey(Object key) {
		return get(key) != null;
	}

	// The inherited keySet() and size() would count as reading all entries
	@Override
	public Set<String> keySet() {
		return this.entries.keySet();
	}

	@Override
	public int size() {
		return this.entries.size();
	}

	@Override
	public Set<Map.Entry<String, String>> entrySet() {
		this.read.addAll(this.entries.keySet());
		return this.entries.entrySet();
	}

	/**
	 * Return a context without the claims that it has inherited from an incoming call.
	 */
	static RpcContext removeFrom(RpcContext context) {
		CallerSnapshot caller = (context.peer() != null) ? InternalRpcContext.caller(context) : null;
		ReceivedClaims claims = (caller != null) ? caller.entries().getOrDefault(ReceivedClaims.class, null) : null;
		if (claims == null) {
			return context;
		}
		Map<String, String> others = new HashMap<>(context.metadata());
		claims.read.forEach((key) -> others.remove(key, claims.entries.get(key)));
		return InternalRpcContext.withMetadata(context, others);
	}

}
