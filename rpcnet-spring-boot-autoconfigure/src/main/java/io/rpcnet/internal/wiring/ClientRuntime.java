package io.rpcnet.internal.wiring;

import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.client.context.FutureThreads;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.lifecycle.ClientResource;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.lifecycle.Suspendable;
import io.rpcnet.internal.policy.CallPolicies;

/**
 * The parts that all outgoing calls share. Creating it starts nothing.
 *
 * @param settings the settings of the startup
 * @param policies the timeouts, retries and limits that apply now
 * @param servers which nodes may serve each contract
 * @param balancing how calls are spread over nodes
 * @param tokens the tokens; lazy, because their providers are beans of the application
 * @param sockets opens connections; lazy, because it requires TLS
 * @param open counts open connections
 * @param futures completes the futures of callers
 * @param configured whether a property under {@code rpcnet.client} is set
 */
public record ClientRuntime(ClientSettings settings, CallPolicies policies, PeerIdentityPolicy servers,
		Balancing balancing, Lazy<ClientTokens> tokens, Lazy<RpcConnectionFactory> sockets, AtomicInteger open,
		FutureThreads futures, boolean configured) implements SmartInitializingSingleton, Suspendable, ClientResource {

	/** The name of the bean. */
	public static final String NAME = "rpcClientRuntime";

	/** Return the number of open connections, without creating the bean. */
	public static int openConnections(SingletonBeanRegistry beans) {
		return (beans.getSingleton(NAME) instanceof ClientRuntime runtime) ? runtime.open.get() : 0;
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
