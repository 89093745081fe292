package io.rpcnet.internal.injection;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Records the HTTP clients that have been switched to RPC, for the review of what they
 * lose. Thread-safe.
 */
public final class SwitchedClients implements ApplicationListener<ContextRefreshedEvent> {

	/** The name of this bean, which exists only if a contract has a protocol. */
	public static final String BEAN = "rpcSwitchedClients";

	private final Set<Client> clients = new CopyOnWriteArraySet<>();

	private final Map<String, ConfigurableListableBeanFactory> feignContexts = new ConcurrentHashMap<>();

	private volatile @Nullable Consumer<Client> listener;

	void add(Client client) {
		this.clients.add(client);
		Consumer<Client> current = this.listener;
		if (current != null) {
			current.accept(client);
		}
	}

	/** Return the clients that have been created so far, the oldest first. */
	public List<Client> all() {
		return List.copyOf(this.clients);
	}

	/** Set the action for each further client. If it fails, the client is not created. */
	public void onAdded(Consumer<Client> listener) {
		this.listener = listener;
	}

	/** Return the beans of a Feign client's context, or null if it has none. */
	public @Nullable ConfigurableListableBeanFactory feignContext(String id) {
		return this.feignContexts.get(id);
	}

	// OpenFeign has no public method that returns the context of a client
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		String id = event.getApplicationContext().getEnvironment().getProperty("spring.cloud.openfeign.client.name");
		if (id != null && event.getApplicationContext() instanceof ConfigurableApplicationContext context) {
			this.feignContexts.putIfAbsent(id, context.getBeanFactory());
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * An HTTP client whose calls to one contract use RPC.
	 *
	 * @param bean the name of its bean
	 * @param type its interface
	 * @param contract the contract's interface
	 */
	public record Client(String bean, Class<?> type, Class<?> contract) {

	}

}
