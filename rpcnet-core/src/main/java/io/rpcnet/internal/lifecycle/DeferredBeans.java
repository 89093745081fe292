package io.rpcnet.internal.lifecycle;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Keeps the beans available that clients look up on first use, because they may depend on
 * clients themselves. Calls still work while Spring destroys beans, but Spring then
 * returns no bean that it has destroyed or has never created. So the lookups run a last
 * time when the context begins to close, and later calls get those results.
 */
public final class DeferredBeans implements ApplicationListener<ContextClosedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(DeferredBeans.class);

	private final ConfigurableApplicationContext context;

	private final Map<Object, Lookup<?>> lookups = new ConcurrentHashMap<>();

	private DeferredBeans(ConfigurableApplicationContext context) {
		this.context = context;
	}

	/** Create an instance that listens to a context. */
	public static DeferredBeans of(ConfigurableApplicationContext context) {
		DeferredBeans beans = new DeferredBeans(context);
		context.addApplicationListener(beans);
		return beans;
	}

	/**
	 * Return a lookup that also works while beans are destroyed.
	 * @param key equal for all lookups of the same bean
	 */
	@SuppressWarnings("unchecked")
	public <T> Supplier<T> keep(Object key, Supplier<T> lookup) {
		return (Supplier<T>) this.lookups.computeIfAbsent(key, (absent) -> new Lookup<>(lookup));
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			this.lookups.values().forEach(Lookup::keep);
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private static final class Lookup<T> implements Supplier<T> {

		private final Supplier<T> source;

		private volatile @Nullable T kept;

		Lookup(Supplier<T> source) {
			this.source = source;
		}

		@Override
		public T get() {
			T bean = this.kept;
			return (bean != null) ? bean : this.source.get();
		}

		void keep() {
			try {
				this.kept = this.source.get();
			}
			catch (BeansException ex) {
				// A call that needs the bean repeats the lookup, and reports the failure
				logger.debug("A bean is not available to calls during shutdown", ex);
			}
		}

	}

}
