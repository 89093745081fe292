package io.rpcnet.internal.cli.connection;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The optional metadata of a call.
 *
 * @param entries the application's metadata, by MIME type
 * @param identity the identity of the attached worker that a director must choose, or
 * null
 * @param requestId the request id, or null to let the node generate it
 */
public record CallOptions(Map<String, String> entries, @Nullable String identity, @Nullable String requestId) {

	public static final CallOptions NONE = new CallOptions(Map.of(), null, null);

}
