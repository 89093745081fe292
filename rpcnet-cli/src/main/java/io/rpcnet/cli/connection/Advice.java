package io.rpcnet.cli.connection;

/**
 * The fix to suggest for an error that a node reports.
 */
final class Advice {

	private Advice() {
	}

	/**
	 * Return a sentence, or an empty string if the message is sufficient.
	 * @param status the name of the status
	 */
	static String after(String status) {
		return switch (status) {
			case "INVALID_ARGUMENT" -> "Run 'rpcnet describe' to see the parameters of the method.";
			case "UNAUTHENTICATED" -> "Send a valid token with --token, or a certificate with --certificate and --key.";
			case "PERMISSION_DENIED" ->
				"Grant the permission in the node's 'rpcnet.security.identities', or use another --token or --certificate.";
			case "UNIMPLEMENTED" -> "Run 'rpcnet describe' to list the available methods.";
			case "DEADLINE_EXCEEDED" -> "Increase --timeout to wait longer.";
			case "UNAVAILABLE", "RESOURCE_EXHAUSTED" -> "Run 'rpcnet check' to look for the cause.";
			case "INTERNAL" -> "Search the node's log for the request id to find the cause.";
			default -> "";
		};
	}

}
