package io.rpcnet.internal.settings;

import java.util.regex.Pattern;

/**
 * The environment variables that Kubernetes sets in each container for the services
 * around it. Those of a service whose name starts with {@code rpcnet} look like
 * properties.
 *
 * @see <a href=
 * "https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables">Environment
 * variables of services</a>
 */
final class ServiceLinks {

	private static final Pattern NAME = Pattern
		.compile("rpcnet(\\..+)?\\.(service\\.(host|port(\\..+)?)|port\\[\\d+]\\.(tcp|udp|sctp)(\\.\\w+)?)");

	private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

	private ServiceLinks() {
	}

	/**
	 * Return whether a variable describes a service.
	 * @param name the name as Boot maps it, such as {@code rpcnet.director.service.host}
	 */
	static boolean isLink(String name, String value) {
		return NAME.matcher(name).matches() || isAddress(value);
	}

	/**
	 * Return whether a value is the address of a service, such as
	 * {@code tcp://10.0.0.1:7945}.
	 */
	static boolean isAddress(String value) {
		return ADDRESS.matcher(value).matches();
	}

}
