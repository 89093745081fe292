package io.rpcnet.internal.export;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.RpcService;

/**
 * Finds out whether an application has a service while its beans are being registered.
 * Several conditions ask this, and only the first one looks at all beans. The others look
 * at those that were registered since.
 */
public final class ServiceSearch {

	private static final String NAME = ServiceSearch.class.getName();

	private final ConfigurableListableBeanFactory beans;

	private final Set<String> checked = new HashSet<>();

	private boolean found;

	private ServiceSearch(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	// Kept as a singleton, as Boot keeps its report of all conditions
	public static ServiceSearch in(ConfigurableListableBeanFactory beans) {
		if (beans.getSingleton(NAME) instanceof ServiceSearch known) {
			return known;
		}
		ServiceSearch search = new ServiceSearch(beans);
		search.found = !annotated(beans).isEmpty();
		beans.registerSingleton(NAME, search);
		return search;
	}

	/**
	 * Return the names of the beans with {@link RpcService}, without inspecting those of
	 * libraries.
	 */
	static List<String> annotated(ConfigurableListableBeanFactory beans) {
		List<String> names = new ArrayList<>();
		beans.getBeanNamesIterator().forEachRemaining(names::add);
		names.removeIf((name) -> !isService(name, beans));
		return names;
	}

	public boolean hasService() {
		if (!this.found) {
			boolean first = this.checked.isEmpty();
			List<String> added = Arrays.stream(this.beans.getBeanDefinitionNames())
				.filter(this.checked::add)
				.filter((name) -> !FactoryMethodServices.isOfLibrary(this.beans, name))
				.toList();
			this.found = (!first && added.stream().anyMatch((name) -> isService(name, this.beans)))
					|| added.stream().anyMatch((name) -> FactoryMethodServices.isCreatedAsService(this.beans, name));
		}
		return this.found;
	}

	private static boolean isService(String name, ConfigurableListableBeanFactory beans) {
		boolean skipped = beans.containsBeanDefinition(name)
				&& (beans.getBeanDefinition(name).isAbstract() || FactoryMethodServices.isAutoConfigured(beans, name));
		return !skipped && beans.findAnnotationOnBean(name, RpcService.class) != null;
	}

}
