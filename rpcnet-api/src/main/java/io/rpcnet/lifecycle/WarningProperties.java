package io.rpcnet.lifecycle;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for startup warnings, bound to {@code rpcnet.warnings}. Each
 * warning ends with its id in brackets, followed by the class or contract that it is
 * about, if any.
 *
 * @param ignore Startup warnings to silence, each as 'id' or as 'id:name' for one class
 * or contract. In a name, '*' matches any text.
 * @param fail Whether the application fails to start if it has a startup warning that is
 * not ignored.
 * @param failLevel Highest level of the warnings that 'rpcnet.warnings.fail' applies to.
 * Warnings of higher levels are only logged. A release that adds warnings gives them a
 * new level, so that an upgrade does not prevent startup.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.warnings")
public record WarningProperties(@DefaultValue List<String> ignore, boolean fail, @DefaultValue("1") int failLevel) {

	@ConstructorBinding
	public WarningProperties {
	}

	/**
	 * Create properties with the default level.
	 * @param ignore the warnings to silence
	 * @param fail whether a warning of level 1 fails the startup
	 */
	public WarningProperties(List<String> ignore, boolean fail) {
		this(ignore, fail, 1);
	}

}
