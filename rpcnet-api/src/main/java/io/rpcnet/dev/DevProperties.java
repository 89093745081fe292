package io.rpcnet.dev;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for development mode, bound to {@code rpcnet.dev}.
 *
 * @param enabled Whether to enable development mode, which generates certificates and
 * uses them if no SSL bundle is configured. Do not enable it in production.
 * @param directory Directory in which development mode generates and replaces the
 * certificates that all processes of the user share. Defaults to '~/.rpcnet/dev'.
 * @param permissions Permissions of callers with a development certificate and no token.
 * The value '*' grants all permissions.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.dev")
public record DevProperties(@DefaultValue("false") boolean enabled, @Nullable Path directory,
		@DefaultValue("*") List<String> permissions) {

	/**
	 * Create an instance, copying the permissions.
	 */
	public DevProperties {
		permissions = List.copyOf(permissions);
	}

}
