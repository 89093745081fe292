package io.rpcnet.internal.settings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

/**
 * A source of properties in which the names of contracts and methods are reduced to their
 * letters. {@code [text.WordCount]} in a file and {@code TEXTWORDCOUNT} in an environment
 * variable then have the same name, and the variable wins as usual.
 */
public final class RelaxedNameSource implements IterableConfigurationPropertySource {

	private final ConfigurationPropertyName contracts;

	private final ConfigurationPropertySource source;

	private final Map<ConfigurationPropertyName, ConfigurationPropertyName> originals = new LinkedHashMap<>();

	private RelaxedNameSource(ConfigurationPropertyName contracts, IterableConfigurationPropertySource source) {
		this.contracts = contracts;
		this.source = source;
		source.stream().filter(contracts::isAncestorOf).forEach(this::add);
	}

	/**
	 * Bind the properties of contracts.
	 * @param environment the environment of the application
	 * @param key the parent key of the names of contracts
	 * @param type the type of the properties of one contract
	 * @param <T> this type
	 * @return the properties, by the letters of the contract's name
	 */
	public static <T> Map<String, T> bind(Environment environment, String key, Class<T> type) {
		ConfigurationPropertyName contracts = ConfigurationPropertyName.of(key);
		// The names in a source that cannot be listed cannot be reduced
		List<ConfigurationPropertySource> reduced = WrittenProperties.sources(environment)
			.<ConfigurationPropertySource>map((source) -> new RelaxedNameSource(contracts, source))
			.toList();
		return new Binder(reduced, new PropertySourcesPlaceholdersResolver(environment))
			.bind(key, Bindable.mapOf(String.class, type),
					new EmptySettingsBindHandler(BindHandler.DEFAULT,
							new RawPropertyText(environment, List.of(contracts))))
			.orElseGet(Map::of);
	}

	/**
	 * Return all keys below the one of contracts, also unknown ones.
	 * @param environment the environment of the application
	 * @param key the parent key of the names of contracts
	 * @return the keys as they were written, with their values
	 */
	public static Map<String, Object> keys(Environment environment, String key) {
		return Binder.get(environment).bind(key, Bindable.mapOf(String.class, Object.class)).orElseGet(Map::of);
	}

	/**
	 * Return the keys of the methods of a contract.
	 * @param contract the values below the key of the contract
	 * @return the keys as they were written, with their values
	 */
	public static Map<String, Object> methodKeys(@Nullable Object contract) {
		Map<String, Object> methods = new LinkedHashMap<>();
		if (contract instanceof Map<?, ?> keys) {
			keys.forEach((name, value) -> {
				if ("methods".equalsIgnoreCase(String.valueOf(name)) && value instanceof Map<?, ?> set) {
					set.forEach((key, settings) -> methods.put(String.valueOf(key), settings));
				}
			});
		}
		return methods;
	}

	private void add(ConfigurationPropertyName original) {
		ConfigurationPropertyName other = this.originals.putIfAbsent(reduce(original), original);
		if (other != null && !Objects.equals(WrittenProperties.value(other, this.source),
				WrittenProperties.value(original, this.source))) {
			throw new FailureAnalyzedException(
					"'%s' and '%s' are the same property, but have different values.".formatted(other, original),
					"Keep one of them: case, dashes and dots are ignored in the names of contracts and methods.");
		}
	}

	private ConfigurationPropertyName reduce(ConfigurationPropertyName original) {
		ConfigurationPropertyName reduced = this.contracts;
		for (int i = this.contracts.getNumberOfElements(); i < original.getNumberOfElements(); i++) {
			reduced = reduced.append(element(original, i));
		}
		return reduced;
	}

	private String element(ConfigurationPropertyName name, int index) {
		int contract = this.contracts.getNumberOfElements();
		String original = name.getElement(index, ConfigurationPropertyName.Form.ORIGINAL);
		if (index == contract || (index == contract + 2
				&& "methods".equals(name.getElement(contract + 1, ConfigurationPropertyName.Form.UNIFORM)))) {
			return "[%s]".formatted(RelaxedName.of(original).letters());
		}
		// Other elements in brackets, and the names of tags, stay as they are
		boolean literal = name.chop(index + 1).isLastElementIndexed()
				|| "tags".equals(name.getElement(index - 1, ConfigurationPropertyName.Form.UNIFORM));
		return literal ? "[%s]".formatted(original) : name.getElement(index, ConfigurationPropertyName.Form.DASHED);
	}

	@Override
	public Stream<ConfigurationPropertyName> stream() {
		return this.originals.keySet().stream();
	}

	@Override
	public @Nullable ConfigurationProperty getConfigurationProperty(@Nullable ConfigurationPropertyName name) {
		ConfigurationPropertyName original = (name != null) ? this.originals.getOrDefault(name, name) : null;
		ConfigurationProperty property = (original != null) ? this.source.getConfigurationProperty(original) : null;
		return (property != null && name != null)
				? new ConfigurationProperty(name, property.getValue(), property.getOrigin()) : null;
	}

	@Override
	public @Nullable Object getUnderlyingSource() {
		return this.source.getUnderlyingSource();
	}

}
