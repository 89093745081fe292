package io.rpcnet.dev;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of development mode, read from {@code rpcnet.dev}.
 *
 * @param enabled Whether to use certificates that are created on this machine if no SSL
 * bundle is configured. For development only.
 * @param directory Folder of the certificates, shared by all processes of this user.
 * RpcNet replaces the certificates in it when necessary. By default '.rpcnet/dev' in the
 * user's home.
 * @param permissions Permissions of callers that have such a certificate and no token. A
 * star stands for all permissions.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.dev")
public record DevProperties(@DefaultValue("false") boolean enabled, @Nullable Path directory,
		@DefaultValue("*") List<String> permissions) {

	/**
	 * Create the settings with a copy of the permissions.
	 */
	@ConstructorBinding
	public DevProperties {
		permissions = List.copyOf(permissions);
	}

	/**
	 * Create settings with all permissions.
	 * @param enabled as above
	 * @param directory as above
	 */
	public DevProperties(boolean enabled, @Nullable Path directory) {
		this(enabled, directory, List.of("*"));
	}

}
