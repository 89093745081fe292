package io.rpcnet.internal.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Finds keys that a type of properties does not read, by binding each without a value.
 */
final class UnreadKeysBindHandler extends AbstractBindHandler {

	private final List<String> read = new ArrayList<>();

	/**
	 * Return the nearest key that the type reads, or null if it reads this one.
	 */
	static @Nullable String correct(ConfigurationPropertyName prefix, Bindable<?> type, ConfigurationPropertyName key) {
		UnreadKeysBindHandler keys = new UnreadKeysBindHandler();
		new Binder(new MapConfigurationPropertySource(Map.of(key.toString(), ""))).bind(prefix, type, keys);
		ConfigurationPropertyName setting = key;
		while (setting.isLastElementIndexed()) {
			setting = setting.getParent();
		}
		RelaxedName name = RelaxedName.of(setting.toString());
		// Nothing is known of a type that cannot be bound
		return (keys.read.size() < 2 || !name.among(keys.read).isEmpty()) ? null : name.nearest(keys.read);
	}

	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		this.read.add(name.toString());
		return target;
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) {
		return null;
	}

}
