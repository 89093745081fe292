package io.rpcnet.internal.context;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.util.ClassUtils;
import reactor.util.context.Context;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.lifecycle.ClientResource;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;

/**
 * The {@link RpcCallLocal} beans of an application. They are looked up late, because they
 * may depend on typed clients. If one of them needs a bean that makes a call while it is
 * created, that call has only the values of the others. Thread-safe.
 */
public final class CallLocals implements SmartInitializingSingleton, ClientResource {

	private static final Logger logger = LoggerFactory.getLogger(RpcCallLocal.class);

	/** The classes of the beans that a warning has named. */
	private final Set<Class<?>> claimingUsers = ConcurrentHashMap.newKeySet();

	private final ObjectProvider<RpcCallLocal<?>> provider;

	private final Supplier<PartialCallLocals> partial;

	private final ObjectProvider<StartupWarnings> warnings;

	/** The beans that the accessor knows, in their order. */
	private volatile List<RpcCallLocal<?>> available = List.of();

	/** The names of the beans that cannot be created yet. */
	private volatile List<String> missing = List.of();

	private volatile boolean complete;

	public CallLocals(ObjectProvider<RpcCallLocal<?>> provider, ObjectProvider<StartupWarnings> warnings,
			DefaultListableBeanFactory beans) {
		this.provider = provider;
		this.partial = () -> PartialCallLocals.find(beans);
		this.warnings = warnings;
	}

	@Override
	public void afterSingletonsInstantiated() {
		findAll();
	}

	private void findAll() {
		if (!this.complete) {
			register(this.provider.orderedStream().toList(), List.of(), true);
		}
	}

	private List<RpcCallLocal<?>> find() {
		try {
			findAll();
		}
		catch (BeanCreationException ex) {
			PartialCallLocals.rethrowUnlessCycle(ex);
			PartialCallLocals found = this.partial.get();
			register(found.available(), found.missing(), false);
		}
		return this.available;
	}

	private synchronized void register(List<RpcCallLocal<?>> found, List<String> missing, boolean complete) {
		if (!this.complete) {
			CallLocalAccessor.add(found);
			CallLocalAccessor.remove(this.available);
			this.available = found;
			this.missing = missing;
			this.complete = complete;
		}
	}

	/** Return whether the application has no beans, not even one in creation. */
	public boolean isEmpty() {
		return find().isEmpty() && this.missing.isEmpty();
	}

	/** Return whether all beans have been created. */
	public boolean isComplete() {
		return this.complete;
	}

	/** Return whether {@link #receive} may block, or that is not known yet. */
	public boolean mayBlock() {
		return find().stream().anyMatch(RpcCallLocal::mayBlock) || !this.missing.isEmpty();
	}

	/**
	 * Add values to the context of an outgoing call.
	 * @param values the values by bean
	 * @param given the context that the caller has chosen, or null
	 * @return the context with the values
	 */
	@SuppressWarnings("unchecked")
	public @Nullable RpcContext send(Map<RpcCallLocal<?>, Object> values, @Nullable RpcContext given) {
		if (!this.complete) {
			warnOfMissingBeans();
		}
		RpcContext chosen = (given != null) ? ReceivedClaims.removeFrom(given) : null;
		if (values.isEmpty()) {
			return chosen;
		}
		RpcContext.Builder call = (chosen != null) ? chosen.mutate() : RpcContext.builder();
		for (RpcCallLocal<?> bean : this.available) {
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

	private void warnOfMissingBeans() {
		StartupWarnings.of(this.warnings)
			.run(() -> this.missing.forEach((name) -> StartupWarning.INEFFECTIVE_PROPERTY.reportFor(name, logger,
					"A call lacks the value of the RpcCallLocal '{}', because it is made while that bean or one of its "
							+ "dependencies is being created. Inject the dependency with @Lazy, or make the call later, "
							+ "for example in an ApplicationRunner",
					name)));
	}

	/**
	 * Set the values of an incoming call on this thread, which must be in the call's
	 * scope, and store them in its context.
	 * @return the values, by the keys of their accessors
	 */
	public Context receive(RpcContext call) {
		ReceivedClaims claims = call.metadata().isEmpty() ? null : new ReceivedClaims(call.metadata());
		setValues((claims != null) ? InternalRpcContext.withMetadata(call, claims) : call);
		Map<RpcCallLocal<?>, Object> received = CallLocalAccessor.read();
		CallerSnapshot caller = new CallerSnapshot(CallerSnapshot.Source.HANDLER, call, CallIdentity.of(call),
				(received != null) ? received : Map.of(),
				(claims != null) ? Context.of(ReceivedClaims.class, claims) : Context.empty(), null, null);
		InternalRpcContext.setCaller(call, caller);
		return (received != null) ? CallLocalValues.of(caller).captureEntries() : Context.empty();
	}

	@SuppressWarnings("unchecked")
	private void setValues(RpcContext call) {
		for (RpcCallLocal<?> bean : find()) {
			Object value = bean.receive(call);
			if (value != null) {
				set((RpcCallLocal<Object>) bean, value);
			}
		}
	}

	private void set(RpcCallLocal<Object> bean, Object value) {
		CallIdentity verified = SecurityContexts.held(SecurityContexts.ofThread());
		bean.set(value);
		if (!Objects.equals(SecurityContexts.held(SecurityContexts.ofThread()), verified)
				&& this.claimingUsers.add(bean.getClass())) {
			logger
				.warn("The RpcCallLocal {} replaces the Authentication of a call. Only code that reads SecurityContextHolder, "
						+ "such as @PreAuthorize, gets this user, whom RpcNet has not verified. Access rules, Principal parameters and "
						+ "ReactiveSecurityContextHolder keep the verified caller. To have one user, relay the user's token "
						+ "with 'rpcnet.client.token.relay'", ClassUtils.getUserClass(bean).getName());
		}
	}

	@Override
	public synchronized void close() {
		CallLocalAccessor.remove(this.available);
		this.available = List.of();
		this.complete = true;
	}

}
