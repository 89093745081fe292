package io.rpcnet.internal.check;

import java.util.List;

/**
 * Inspects an application whose singletons exist, before any server accepts calls. A
 * check neither logs its findings nor applies {@code rpcnet.warnings}:
 * {@link StartupCheckRunner} does both.
 */
@FunctionalInterface
public interface StartupCheck {

	/** Return the findings, without changing the application. */
	List<Finding> check(ApplicationView application);

	/**
	 * Return the class names of the beans that must exist before this check can run ahead
	 * of the singletons.
	 */
	default List<String> requiredBeans() {
		return List.of();
	}

}
