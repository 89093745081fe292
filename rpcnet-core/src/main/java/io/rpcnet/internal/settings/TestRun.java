package io.rpcnet.internal.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Detects whether an application is started by a test with {@code @SpringBootTest}, and
 * what that test wants.
 */
public final class TestRun {

	/** Boot sets it in the environment of such tests. */
	private static final String MARK = "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

	private static final String PROFILES = "spring.profiles.active";

	private TestRun() {
	}

	/**
	 * Return whether a test starts the application without having asked for a property.
	 * @param environment the environment of the application
	 * @param setting the key of a list
	 * @return false if there is no test, or if it sets the key itself: in its annotations
	 * or in the file of a profile that it activates
	 */
	public static boolean isUnawareOf(String setting, ConfigurableEnvironment environment) {
		if (!environment.getProperty(MARK, Boolean.class, false)) {
			return false;
		}
		List<String> profiles = new ArrayList<>();
		// Sources of the test come first
		boolean ofTest = true;
		for (PropertySource<?> source : environment.getPropertySources()) {
			ofTest &= !source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
			if (ofTest) {
				names(source, PROFILES).forEach((name) -> profiles.add(String.valueOf(source.getProperty(name))));
			}
			boolean ofProfile = profiles.stream().anyMatch((profile) -> source.getName().contains("-" + profile + "."));
			if ((ofTest || ofProfile) && names(source, setting).findAny().isPresent()) {
				return false;
			}
		}
		return true;
	}

	private static Stream<String> names(PropertySource<?> source, String prefix) {
		return (source instanceof EnumerablePropertySource<?> listed)
				? Stream.of(listed.getPropertyNames()).filter((name) -> name.startsWith(prefix)) : Stream.empty();
	}

}
