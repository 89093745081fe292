package io.rpcnet.internal.cli.session;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.ClientCertificate;
import io.rpcnet.internal.cli.connection.KeyFile;
import io.rpcnet.internal.cli.connection.Tls;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * The credentials and TLS settings of a connection. An option overrides the property of
 * the same name in the clusters file.
 *
 * @param line the options
 * @param file the clusters file
 * @param cluster the chosen cluster, or an empty string
 */
record ConnectionSettings(CommandLine line, ClustersFile file, String cluster) {

	boolean isEnabled(String name) {
		return Boolean.TRUE.equals(flag(name));
	}

	private @Nullable Boolean flag(String name) {
		// The file comes first, so that an invalid value is always reported
		Boolean stored = this.file.flag(this.cluster, name);
		String option = this.line.value("--" + name);
		return (option != null) ? Boolean.valueOf(!option.equals("false")) : stored;
	}

	/**
	 * Create the TLS context.
	 * @param development supplies the certificates if none are specified
	 * @param specified the addresses whose host names are verified by default, unlike
	 * those that nodes advertise
	 */
	Tls tls(DevelopmentNodes development, List<Address> specified) {
		Boolean verify = flag("verify-host-names");
		Path ca = ca();
		Path certificate = path("certificate");
		Path key = path("key");
		if (ca == null && certificate == null && this.file.value(this.cluster, "to").isEmpty()
				&& development.hasCertificates()) {
			ca = development.ca();
			certificate = development.certificate();
			key = development.key();
		}
		return new Tls((ca != null) ? new KeyFile(ca, secret("ca-password")) : null,
				(certificate != null) ? clientCertificate(certificate, key) : null,
				(address) -> (verify != null) ? verify : specified.contains(address));
	}

	private ClientCertificate clientCertificate(Path certificate, @Nullable Path key) {
		String password = secret("key-password");
		return ClientCertificate.read(new KeyFile(certificate, password),
				(key != null) ? new KeyFile(key, password) : null, text("key-alias"));
	}

	/**
	 * Return the file of the trusted CA certificates, or null. In the clusters file,
	 * {@code authority} is an alias of {@code ca}.
	 */
	private @Nullable Path ca() {
		Path ca = path("ca");
		Path alias = this.file.path(this.cluster, "authority");
		if (this.line.has("--ca") || alias == null) {
			return ca;
		}
		if (ca != null && !ca.equals(alias)) {
			throw new UsageException("'%s.ca' and its alias '%s.authority' have different values in %s; remove one"
				.formatted(this.cluster, this.cluster, this.file));
		}
		return alias;
	}

	@Nullable String token() {
		return secret("token");
	}

	private @Nullable String secret(String name) {
		String option = this.line.value("--" + name);
		if (option != null) {
			return option.startsWith("@") ? readSecret(this.file.expand(option.substring(1)), name) : option;
		}
		Path path = this.file.path(this.cluster, name + "-file");
		return (path != null) ? readSecret(path, name) : text(name);
	}

	private static String readSecret(Path path, String name) {
		String secret = ConfigText.read(path, name + " file").strip();
		if (secret.isEmpty() || secret.lines().count() > 1) {
			throw new UsageException("the %s file %s %s; it must contain only the %s, on one line".formatted(name, path,
					secret.isEmpty() ? "is empty" : "has several lines", name));
		}
		return secret;
	}

	private @Nullable Path path(String name) {
		String option = this.line.value("--" + name);
		return (option != null) ? this.file.expand(option) : this.file.path(this.cluster, name);
	}

	private @Nullable String text(String name) {
		String option = this.line.value("--" + name);
		String property = this.file.value(this.cluster, name);
		return (option != null || property.isEmpty()) ? option : property;
	}

}
