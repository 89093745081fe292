package io.rpcnet.internal.context;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import reactor.util.context.Context;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.lifecycle.ClientResource;

/**
 * The {@link RpcCallLocal} beans of an application. They are looked up late, because they
 * may depend on typed clients. Thread-safe.
 */
public final class CallLocals implements SmartInitializingSingleton, ClientResource {

	private final Supplier<List<RpcCallLocal<?>>> finder;

	private volatile @Nullable List<RpcCallLocal<?>> found;

	public CallLocals(ObjectProvider<RpcCallLocal<?>> beans) {
		this.finder = () -> beans.orderedStream().toList();
	}

	@Override
	public void afterSingletonsInstantiated() {
		all();
	}

	private List<RpcCallLocal<?>> all() {
		List<RpcCallLocal<?>> known = this.found;
		return (known != null) ? known : register(this.finder.get());
	}

	private synchronized List<RpcCallLocal<?>> register(List<RpcCallLocal<?>> beans) {
		List<RpcCallLocal<?>> known = this.found;
		if (known != null) {
			return known;
		}
		CallLocalAccessor.add(beans);
		this.found = beans;
		return beans;
	}

	/** Return whether the application has no beans, or is still creating them. */
	public boolean isEmpty() {
		try {
			return all().isEmpty();
		}
		catch (BeanCreationException ex) {
			if (!ex.contains(BeanCurrentlyInCreationException.class)) {
				throw ex;
			}
			// One of them, or a bean that it needs, makes a call while it is created
			return true;
		}
	}

	/** Return whether {@link #receive} may block. */
	public boolean mayBlock() {
		return all().stream().anyMatch(RpcCallLocal::mayBlock);
	}

	/**
	 * Add values to the context of an outgoing call.
	 * @param values the values by bean, or null for none
	 * @param given the context that the caller has chosen, or null
	 * @return the context with the values
	 */
	@SuppressWarnings("unchecked")
	public @Nullable RpcContext send(@Nullable Map<RpcCallLocal<?>, Object> values, @Nullable RpcContext given) {
		RpcContext chosen = (given != null) ? ReceivedClaims.removeFrom(given) : null;
		if (values == null) {
			return chosen;
		}
		RpcContext.Builder call = (chosen != null) ? chosen.mutate() : RpcContext.builder();
		for (RpcCallLocal<?> bean : all()) {
			Object value = values.get(bean);
			if (value != null) {
				((RpcCallLocal<Object>) bean).send(value, call);
			}
		}
		if (chosen != null) {
			// Entries that are set for this call win, but not those of an incoming call
			Map<String, String> incoming = InternalRpcContext.incomingMetadata(chosen);
			chosen.metadata().forEach((type, text) -> {
				if (!text.equals(incoming.get(type))) {
					call.metadata(type, text);
				}
			});
		}
		return call.build();
	}

	/**
	 * Set the values of an incoming call on this thread, which must be in the call's
	 * scope, and store them in its context.
	 * @return the values, by the keys of their accessors
	 */
	public Context receive(RpcContext call) {
		ReceivedClaims claims = call.metadata().isEmpty() ? null : new ReceivedClaims(call.metadata());
		Context values = setValues((claims != null) ? InternalRpcContext.withMetadata(call, claims) : call);
		InternalRpcContext.setValues(call, (claims != null) ? values.put(ReceivedClaims.class, claims) : values);
		return values;
	}

	@SuppressWarnings("unchecked")
	private Context setValues(RpcContext call) {
		for (RpcCallLocal<?> bean : all()) {
			Object value = bean.receive(call);
			if (value != null) {
				((RpcCallLocal<Object>) bean).set(value);
			}
		}
		Map<RpcCallLocal<?>, Object> received = CallLocalAccessor.ofThread();
		if (received == null) {
			return Context.empty();
		}
		// The application may have its own accessor for one of the thread-locals, which
		// would clear it wherever a context lacks its key
		return ThreadLocals.capture((value) -> received.values().stream().anyMatch(value::equals))
			.put(RpcCallLocal.class, received);
	}

	@Override
	public synchronized void close() {
		CallLocalAccessor.remove(Objects.requireNonNullElse(this.found, List.of()));
		this.found = List.of();
	}

}
