package io.rpcnet.internal.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Treats a property with an empty value as not set: scripts and charts write
 * {@code RPCNET_SERVER_SSL_BUNDLE=} for none. Boot does so for some types only. It would
 * take the empty string for a name, and fail for numbers.
 */
public final class EmptySettingsBindHandler extends AbstractBindHandler {

	private final RawPropertyText texts;

	/**
	 * Create a handler.
	 * @param parent the next handler
	 * @param texts returns the raw values of the properties to handle
	 */
	public EmptySettingsBindHandler(BindHandler parent, RawPropertyText texts) {
		super(parent);
		this.texts = texts;
	}

	// Boot then creates the record from its defaults, without a lookup for each component
	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		boolean unset = context.getDepth() == 0 && target.getValue() == null && this.texts.prefixes().contains(name)
				&& !BoundProperties.areSet(name, context.getSources());
		return unset ? null : super.onStart(name, target, context);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		return isEmpty(name, context) ? null : super.onSuccess(name, target, context, result);
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		return isEmpty(name, context) ? null : super.onFailure(name, target, context, error);
	}

	private boolean isEmpty(ConfigurationPropertyName name, BindContext context) {
		String text = this.texts.get(name, context);
		return text != null && text.isBlank();
	}

}
