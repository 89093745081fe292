package io.rpcnet.tls;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Reloads the certificates of the RPC listener, RPC clients and gossip. Every application
 * with the starter has a bean of this type.
 * <p>
 * An SSL bundle with {@code reload-on-update} is reloaded automatically when its files
 * change. Call {@link #reload()} for other bundles, or to reload immediately. New
 * connections use the new certificates, and existing connections stay open. If the new
 * files cannot be used, the old certificates stay in use.
 * <p>
 * Files cannot be used if one is incomplete, the certificate has expired, or the
 * certificate does not match the key yet. The node logs the reason, and tries again when
 * the files next change. This safeguard does not cover other users of the bundle, such as
 * a web server. Certificates that are written inline in a property are not reloaded.
 * <p>
 * The {@code refusedCertificates} detail of the {@code rpcnet} health indicator also
 * shows why updated certificates were rejected.
 * <p>
 * A connection is replaced if the peer's CA is no longer trusted or its certificate has
 * expired. An RPC connection then closes after its last in-flight call or after 30
 * seconds, whichever comes first. A gossip connection reconnects immediately.
 *
 * @since 0.1.0
 */
public interface RpcCertificates {

	/**
	 * Reload the files of all SSL bundles that are in use. Blocks until this is done.
	 * @return the result for each bundle
	 */
	List<Update> reload();

	/**
	 * Return the last update of each bundle, whether it was automatic or not.
	 * @return one update for each bundle that was updated
	 */
	List<Update> updates();

	/**
	 * The update of a bundle.
	 *
	 * @param bundle the bundle's name
	 * @param result whether the new certificates are used
	 * @param problem the reason why the new certificates are not used, or null
	 * @param time when the bundle was updated
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Update(String bundle, Result result, @Nullable String problem, Instant time) {

	}

	/**
	 * The result of an update.
	 */
	enum Result {

		/** New connections use the new certificates. */
		TAKEN,

		/** The certificates are the same as before. */
		UNCHANGED,

		/** The new certificates cannot be used, and the old ones stay in use. */
		REFUSED

	}

}
