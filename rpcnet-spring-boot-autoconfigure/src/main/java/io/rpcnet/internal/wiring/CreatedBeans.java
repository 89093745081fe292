package io.rpcnet.internal.wiring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.util.CollectionUtils;

/**
 * Supplies the beans of a type that a context has created so far, without those of its
 * ancestors. It never creates a bean or waits for one, so an event loop may use it.
 *
 * @param <T> the type of the beans
 */
public final class CreatedBeans<T> implements Supplier<List<T>> {

	private final Class<T> type;

	private final SingletonBeanRegistry beans;

	private final String[] names;

	public CreatedBeans(Class<T> type, ConfigurableListableBeanFactory beans) {
		this.type = type;
		this.beans = beans;
		this.names = beans.getBeanNamesForType(type, true, false);
	}

	@Override
	public List<T> get() {
		List<T> created = new ArrayList<>();
		for (String name : this.names) {
			Object bean = this.beans.containsSingleton(name) ? this.beans.getSingleton(name) : null;
			if (this.type.isInstance(bean)) {
				created.add(this.type.cast(bean));
			}
		}
		return created;
	}

	/** Return the first bean, or null if there is none so far. */
	public @Nullable T first() {
		return CollectionUtils.firstElement(get());
	}

}
