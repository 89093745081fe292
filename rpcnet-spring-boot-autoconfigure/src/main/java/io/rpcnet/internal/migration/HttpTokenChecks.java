package io.rpcnet.internal.migration;

import java.util.List;
import java.util.function.Supplier;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Names the beans with which HTTP requests may verify tokens differently from RPC calls.
 *
 * @param beans the beans of the application
 */
public record HttpTokenChecks(ConfigurableListableBeanFactory beans) implements Supplier<List<String>> {

	@Override
	public List<String> get() {
		try {
			return new SecurityFilters(BeanOrigin.includingAncestors(this.beans)).tokenChecks();
		}
		catch (RuntimeException | LinkageError ex) {
			LoggerFactory.getLogger(HttpTokenChecks.class).debug("Failed to inspect the filter chains", ex);
			return List.of("filter chains");
		}
	}

}
