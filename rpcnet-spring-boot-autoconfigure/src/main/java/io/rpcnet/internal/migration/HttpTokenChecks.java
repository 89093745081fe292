package io.rpcnet.internal.migration;

import java.util.List;
import java.util.function.Supplier;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.security.review.AccessReport.ChainTokenCheck;

/**
 * Names the beans with which HTTP requests may verify tokens differently from RPC calls.
 *
 * @param beans the beans of the application
 */
public record HttpTokenChecks(ConfigurableListableBeanFactory beans) implements Supplier<List<ChainTokenCheck>> {

	@Override
	public List<ChainTokenCheck> get() {
		try {
			return new SecurityFilters(BeanOrigin.includingAncestors(this.beans))
				.tokenChecks((filter) -> new TokenFilter(filter, new ApplicationBeans(this.beans)).match());
		}
		catch (RuntimeException | LinkageError ex) {
			LoggerFactory.getLogger(HttpTokenChecks.class).debug("Failed to inspect the filter chains", ex);
			return List.of(new ChainTokenCheck("filter chains", false));
		}
	}

}
