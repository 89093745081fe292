package io.rpcnet.internal.wiring;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.SmartInitializingSingleton;

import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.client.result.FutureThreads;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.lifecycle.ClientResource;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.lifecycle.Suspendable;
import io.rpcnet.internal.policy.CallPolicies;

/**
 * The parts that all outgoing calls share. Creating it starts nothing.
 */
public final class ClientRuntime implements SmartInitializingSingleton, Suspendable, ClientResource {

	/** The name of the bean. */
	public static final String NAME = "rpcClientRuntime";

	private final ClientSettings settings;

	private final Lazy<CallPolicies> policies;

	private final PeerIdentityPolicy servers;

	private final Balancing balancing;

	private final Lazy<ClientTokens> tokens;

	private final Lazy<RpcConnectionFactory> sockets;

	private final boolean configured;

	private final AtomicInteger open = new AtomicInteger();

	private final FutureThreads futures = new FutureThreads();

	/**
	 * Create the runtime.
	 * @param policies lazy, because only clients, views and a refresh need them
	 * @param tokens lazy, because their providers are beans of the application
	 * @param sockets lazy, because it requires TLS
	 * @param configured whether a property under {@code rpcnet.client} is set
	 */
	public ClientRuntime(ClientSettings settings, Lazy<CallPolicies> policies, PeerIdentityPolicy servers,
			Balancing balancing, Lazy<ClientTokens> tokens, Lazy<RpcConnectionFactory> sockets, boolean configured) {
		this.settings = settings;
		this.policies = policies;
		this.servers = servers;
		this.balancing = balancing;
		this.tokens = tokens;
		this.sockets = sockets;
		this.configured = configured;
	}

	/** Return the settings of the startup. */
	public ClientSettings settings() {
		return this.settings;
	}

	/** Return the timeouts, retries and limits that apply now. */
	public CallPolicies policies() {
		return this.policies.get();
	}

	/** Return which nodes may serve each contract. */
	public PeerIdentityPolicy servers() {
		return this.servers;
	}

	/** Return how calls are spread over nodes. */
	public Balancing balancing() {
		return this.balancing;
	}

	/** Return the tokens of outgoing calls. */
	public Supplier<ClientTokens> tokens() {
		return this.tokens;
	}

	/** Request the tokens that are in use again. */
	public void refreshTokens() {
		if (this.tokens.isMade()) {
			this.tokens.get().refresh();
		}
	}

	/** Return the factory that opens connections. */
	public Supplier<RpcConnectionFactory> sockets() {
		return this.sockets;
	}

	/** Record that connections have opened, or closed if the change is negative. */
	public void countConnections(int change) {
		this.open.addAndGet(change);
	}

	/** Return the number of open connections, in all regions. */
	public int openConnections() {
		return this.open.get();
	}

	// Invalid properties fail the startup. A token that is missing later fails the calls
	@Override
	public void afterSingletonsInstantiated() {
		try {
			if (this.configured) {
				this.tokens.get();
			}
		}
		catch (RuntimeException ex) {
			throw new BeanCreationException(NAME, String.valueOf(ex.getMessage()), ex);
		}
	}

	@Override
	public void suspend() {
		if (this.tokens.isMade()) {
			this.tokens.get().suspend();
		}
	}

	@Override
	public void resume() {
		if (this.tokens.isMade()) {
			this.tokens.get().resume();
		}
	}

	@Override
	public void close() {
		if (this.tokens.isMade()) {
			this.tokens.get().close();
		}
		this.futures.close();
	}

}
