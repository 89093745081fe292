package io.rpcnet.internal.injection;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.beans.factory.config.AutowireCapableBeanFactory;

import io.rpcnet.internal.proxy.ProxyRpcClientFactory;

/**
 * Holds one client for each contract and set of tags. These clients are not beans, but
 * are post-processed like the client bean of their contract, so that the same advice
 * applies to them.
 */
public final class TaggedClients {

	private final Map<Key, Object> clients = new ConcurrentHashMap<>();

	private final AutowireCapableBeanFactory beans;

	public TaggedClients(AutowireCapableBeanFactory beans) {
		this.beans = beans;
	}

	// Not computeIfAbsent: post-processors create aspects, which may inject clients
	Object get(ProxyRpcClientFactory factory, Class<?> contract, Map<String, String> tags) {
		Key key = new Key(contract, Map.copyOf(tags));
		Object known = this.clients.get(key);
		if (known != null) {
			return known;
		}
		Object created = postProcess(factory.create(contract, tags), ImportedContract.clientBeanName(contract));
		return Objects.requireNonNullElse(this.clients.putIfAbsent(key, created), created);
	}

	// As Spring does for the object of a FactoryBean. initializeBean would also invoke
	// lifecycle methods, which are remote calls on a client
	@SuppressWarnings("deprecation")
	private Object postProcess(Object client, String name) {
		return this.beans.applyBeanPostProcessorsAfterInitialization(client, name);
	}

	private record Key(Class<?> contract, Map<String, String> tags) {

	}

}
