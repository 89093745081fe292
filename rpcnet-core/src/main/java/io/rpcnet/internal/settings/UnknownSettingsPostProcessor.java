package io.rpcnet.internal.settings;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.WrittenProperties.Written;

/**
 * Warns of unknown properties below {@code rpcnet}. Boot ignores them, so that a typing
 * error would go unnoticed. Runs before beans are created, because one may fail for lack
 * of the misspelt property. {@link RemovedProperties} are only logged.
 */
public record UnknownSettingsPostProcessor(Environment environment) {

	private static final Logger logger = LoggerFactory.getLogger(UnknownSettingsPostProcessor.class);

	private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("rpcnet");

	private static final Pattern INDEX = Pattern.compile("(\\[\\d+])+$");

	public void check(ConfigurableListableBeanFactory beans) {
		if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		KnownSettings settings = KnownSettings.read();
		List<String> known = areAllListed(settings) ? List.of() : settings.names();
		if (!known.isEmpty()) {
			warnOfUnknown(known, beans);
			settings.containersOfRecords()
				.forEach((container, type) -> warnOfUnknownBelow(container, ClassUtils.resolveClassName(type, null)));
		}
	}

	// The usual case, which needs no comparison of relaxed names
	private boolean areAllListed(KnownSettings settings) {
		return WrittenProperties.sources(this.environment)
			.allMatch((source) -> source.stream()
				.allMatch((name) -> !ROOT.isAncestorOf(name) || settings.lists(name.toString())));
	}

	private void warnOfUnknown(List<String> known, ConfigurableListableBeanFactory beans) {
		Set<ConfigurationPropertyName> seen = known.stream()
			.map(ConfigurationPropertyName::of)
			.collect(Collectors.toCollection(HashSet::new));
		WrittenProperties.sources(this.environment)
			.forEach((source) -> source.stream()
				.filter((name) -> ROOT.isAncestorOf(name) && !isIn(seen, name))
				.filter((name) -> !isEmptySection(name, source, seen) && !isVariable(name, source, known)
						&& !isOfApplication(name, seen, beans))
				.forEach((name) -> {
					seen.add(name);
					warn(name, RelaxedName.of(name.toString()).nearest(near(name, known)),
							WrittenProperties.origin(name, source));
				}));
	}

	// In YAML, all keys of a section may be commented out
	private static boolean isEmptySection(ConfigurationPropertyName name, ConfigurationPropertySource source,
			Set<ConfigurationPropertyName> settings) {
		return ObjectUtils.isEmpty(WrittenProperties.value(name, source))
				&& settings.stream().anyMatch(name::isAncestorOf);
	}

	/**
	 * Return the properties of the same section, or all if there is no such section.
	 */
	private static List<String> near(ConfigurationPropertyName name, List<String> known) {
		String section = name.getParent() + ".";
		List<String> near = known.stream().filter((other) -> other.startsWith(section)).toList();
		return near.isEmpty() ? known : near;
	}

	// Variables are left out: their underscores may stand for dots or for dashes
	private void warnOfUnknownBelow(String container, Class<?> type) {
		for (Written written : WrittenProperties.below(container, this.environment)) {
			String correct = written.variable() ? null : UnreadKeysBindHandler
				.correct(ConfigurationPropertyName.of(container), Bindable.mapOf(String.class, type), written.name());
			if (correct != null) {
				warn(written.name(), correct, written.origin());
			}
		}
	}

	// The keys below a property are the items of a list or the names of a map
	private static boolean isIn(Set<ConfigurationPropertyName> settings, ConfigurationPropertyName name) {
		return settings.stream().anyMatch((setting) -> setting.equals(name) || setting.isAncestorOf(name));
	}

	private static boolean isVariable(ConfigurationPropertyName name, ConfigurationPropertySource source,
			List<String> known) {
		if (!(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
			return false;
		}
		// Boot reads each underscore as a dot, but it may stand for a dash
		String variable = name.toString();
		return !RelaxedName.of(INDEX.matcher(variable).replaceFirst("")).among(known).isEmpty()
				|| ServiceLinks.isLink(variable, String.valueOf(WrittenProperties.value(name, source)));
	}

	private static boolean isOfApplication(ConfigurationPropertyName name, Set<ConfigurationPropertyName> ours,
			ConfigurableListableBeanFactory beans) {
		return ApplicationProperties.of(beans, null)
			.types()
			.keySet()
			.stream()
			.anyMatch((prefix) -> prefix.isAncestorOf(name) && ours.stream().noneMatch(prefix::isParentOf));
	}

	private static void warn(ConfigurationPropertyName name, String nearest, String origin) {
		String reason = RemovedProperties.reason(name.toString());
		if (reason != null) {
			logger.info("'{}' has been removed and has no effect. {} It comes from {}", name, reason, origin);
			return;
		}
		StartupWarning.UNKNOWN_PROPERTY.reportFor(name, logger,
				"'{}' does not exist and has no effect. Did you mean '{}'? It comes from {}", name, nearest, origin);
	}

}
