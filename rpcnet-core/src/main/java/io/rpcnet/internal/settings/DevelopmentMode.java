package io.rpcnet.internal.settings;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The only reader of {@value #KEY}.
 */
public final class DevelopmentMode {

	/** The name of the property. */
	public static final String KEY = "rpcnet.dev.enabled";

	private DevelopmentMode() {
	}

	/**
	 * Return whether development mode is on. Accepts the same values as any other boolean
	 * property, such as {@code yes} and {@code on}.
	 */
	public static boolean isEnabled(Environment environment) {
		return Binder.get(environment).bind(KEY, Boolean.class).orElse(false);
	}

}
