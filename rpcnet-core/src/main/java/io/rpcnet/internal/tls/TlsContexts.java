package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.net.ssl.SSLException;

import io.netty.handler.ssl.ClientAuth;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.Disposable;
import reactor.core.Disposables;

import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.NettyThreadLocals;
import io.rpcnet.tls.RpcCertificates;

/**
 * Creates the {@link TlsContext} of each side that speaks TLS: the RPC listener, the RPC
 * client and gossip. A side uses the SSL bundle that its properties name, else the
 * server's, else the one of development mode. Gossip finally falls back to the client's
 * bundle.
 */
public final class TlsContexts implements AutoCloseable {

	/**
	 * The name of the bundle that development mode registers.
	 */
	public static final String DEVELOPMENT_BUNDLE = "rpcnet-dev";

	private static final String SERVER_BUNDLE_PROPERTY = "rpcnet.server.ssl.bundle";

	private static final String CLIENT_PREFIX = "rpcnet.client.ssl";

	private final SslBundles bundles;

	private final @Nullable String clientBundle;

	private final @Nullable String serverBundle;

	private final boolean development;

	private final BundleFiles files;

	private final OpenBundles opened;

	private final List<Use> uses = new CopyOnWriteArrayList<>();

	private final List<Consumer<String>> useListeners = new CopyOnWriteArrayList<>();

	private final RpcCertificates updates;

	private final TlsProviders providers = new TlsProviders();

	private @Nullable ExpiryWatch expiry;

	private final RejectionNotifier rejections;

	private final Disposable.Swap revocationChecks = Disposables.swap();

	/**
	 * Create the contexts of an application.
	 * @param bundles the bundles of the application
	 * @param environment the properties of the application. They are not read from beans,
	 * because the thread that opens a bundle must not wait for beans
	 * @param resources loads the files that the properties name
	 * @param reader reads the files of a bundle again; returns null for a bundle without
	 * files
	 * @param listeners returns the listeners for rejected peers whose certificate was
	 * valid once; called for each rejection, on a thread that may block
	 */
	public TlsContexts(SslBundles bundles, Environment environment, ResourceLoader resources,
			Function<String, @Nullable SslBundle> reader, Supplier<List<RejectedPeerListener>> listeners) {
		String server = environment.getProperty(SERVER_BUNDLE_PROPERTY);
		this.bundles = bundles;
		this.serverBundle = StringUtils.hasText(server) ? server : null;
		this.clientBundle = environment.getProperty(CLIENT_PREFIX + ".bundle");
		this.development = DevelopmentMode.isEnabled(environment);
		this.files = new BundleFiles(environment, resources);
		this.opened = new OpenBundles(this.files, SingletonSupplier.of(() -> followRevoked(environment, resources)));
		this.rejections = new RejectionNotifier(listeners);
		this.updates = new BundleUpdates(this, bundles, reader);
	}

	private RevokedCertificates followRevoked(Environment environment, ResourceLoader resources) {
		List<String> settings = BoundProperties.list("rpcnet.certificates.revoked", environment);
		RevokedCertificates revoked = new RevokedCertificates(settings, resources);
		this.revocationChecks.update(revoked.follow(this::checkPeers));
		return revoked;
	}

	/**
	 * Create the TLS context of a listener.
	 * @param side the name of the listener in messages, such as "The RPC listener"
	 * @param prefix the prefix of its properties, such as {@code rpcnet.server.ssl}
	 * @param bundle the bundle that its properties name, or null
	 * @param clientAuth whether clients must, may or need not have a certificate
	 * @return the context
	 * @throws FailureAnalyzedException if no bundle is configured, or the bundle cannot
	 * be used, or client certificates are asked for and the bundle has no trust store
	 */
	public TlsContext get(String side, String prefix, @Nullable String bundle, ClientAuth clientAuth) {
		return find(side, prefix, bundle, new Admission(clientAuth, identities(prefix, List.of()))).context();
	}

	/**
	 * Create the TLS context of a side that only connects to configured addresses.
	 * @see #getForClient(String, String, String, List, boolean)
	 */
	public TlsContext getForClient(String side, String prefix, @Nullable String bundle, List<String> identities) {
		return getForClient(side, prefix, bundle, identities, false);
	}

	/**
	 * Create the TLS context of a side that only connects. It needs no certificate. If
	 * its bundle has no trust store, it trusts the CAs that the JDK trusts.
	 * @param side the name of the side in messages, such as "The RPC client"
	 * @param prefix the prefix of its properties, such as {@code rpcnet.client.ssl}
	 * @param bundle the bundle that its properties name, or null
	 * @param identities the value of its property {@code peer-identities}: a server's
	 * certificate must have one of these names; empty for any trusted server
	 * @param discovers whether it connects to addresses from gossip or a registry
	 * @return the context
	 * @throws FailureAnalyzedException if no bundle is configured, or the bundle cannot
	 * be used, or no certificate can have one of the names
	 */
	public TlsContext getForClient(String side, String prefix, @Nullable String bundle, List<String> identities,
			boolean discovers) {
		Use use = find(side, prefix, bundle, new Admission(null, identities(prefix, identities)));
		if (identities.isEmpty()) {
			use.diagnosis().failIfAnyServerIsTrusted(this.opened.get(use.bundle()), side, discovers);
		}
		return use.context();
	}

	/**
	 * Create the TLS context of a cluster member, which both listens and connects.
	 * @param side the name of the side in messages, such as "The gossip listener"
	 * @param prefix the prefix of its properties, such as {@code rpcnet.cluster.ssl}
	 * @param bundle the bundle that its properties name, or null
	 * @param identities the names of which a member's certificate must have one, as for
	 * {@link #getForClient}
	 * @return the context
	 * @throws FailureAnalyzedException as {@link #get} for a listener that requires
	 * certificates, or if no certificate can have one of the names
	 */
	public TlsContext getForMember(String side, String prefix, @Nullable String bundle, List<String> identities) {
		Admission admission = new Admission(ClientAuth.REQUIRE, identities(prefix, identities));
		boolean ofClient = bundle == null && this.serverBundle == null && !this.development
				&& StringUtils.hasText(this.clientBundle);
		Use use = ofClient ? find(side, CLIENT_PREFIX, this.clientBundle, admission)
				: find(side, prefix, bundle, admission);
		this.opened.get(use.bundle()).chains().forEach((chain) -> chain.warnOfUses(use.bundle()));
		return use.context();
	}

	private static PeerIdentities identities(String prefix, List<String> identities) {
		return new PeerIdentities(prefix + ".peer-identities", identities);
	}

	private Use find(String side, String prefix, @Nullable String bundle, Admission admission) {
		if (bundle != null) {
			return use(bundle, prefix + ".bundle", admission);
		}
		if (this.serverBundle != null) {
			return use(this.serverBundle, SERVER_BUNDLE_PROPERTY, admission);
		}
		if (this.development) {
			requireDevelopmentBundle(side);
			return use(DEVELOPMENT_BUNDLE, "rpcnet.dev.enabled", admission);
		}
		throw new FailureAnalyzedException(
				"%s has no TLS configuration: '%s.bundle' is not set.".formatted(side, prefix),
				"""
						Do one of:
						- set '%s' to the name of an SSL bundle defined under 'spring.ssl.bundle' (production);
						- set 'rpcnet.dev.enabled=true' to use certificates generated on this machine (development only);
						- set '%s.enabled=false' to use plaintext, which anyone on the network can read and forge."""
					.formatted(SERVER_BUNDLE_PROPERTY, prefix));
	}

	private void requireDevelopmentBundle(String side) {
		if (!this.bundles.getBundleNames().contains(DEVELOPMENT_BUNDLE)) {
			throw new FailureAnalyzedException(
					("%s has no development certificates, although 'rpcnet.dev.enabled' is true: this "
							+ "application was processed ahead of time (AOT) without this property, "
							+ "or it excludes DevAutoConfiguration.")
						.formatted(side),
					"Also set 'rpcnet.dev.enabled=true' for 'process-aot', or "
							+ "start without '-Dspring.aot.enabled=true'. Remove the exclusion, if there is one.");
		}
	}

	private Use use(String bundle, String property, Admission admission) {
		BundleDiagnosis diagnosis = new BundleDiagnosis(bundle, property, this.files);
		TlsContext context = diagnosis.explain(() -> newContext(diagnosis, admission, open(bundle)));
		boolean first = !bundlesInUse().contains(bundle);
		Use use = new Use(diagnosis, admission, context);
		this.uses.add(use);
		if (first) {
			this.useListeners.forEach((listener) -> listener.accept(bundle));
		}
		return use;
	}

	private TlsContext newContext(BundleDiagnosis diagnosis, Admission admission, TlsMaterial material) {
		ClientAuth clientAuth = admission.clientAuth();
		diagnosis.check(material, clientAuth);
		TlsMaterial restricted = admission.identities().restrict(material);
		return NettyThreadLocals.removeAfter(() -> {
			try {
				return TlsContext.of(restricted, (clientAuth != null) ? clientAuth : ClientAuth.NONE, this.rejections,
						this.providers.choose(diagnosis.bundle(), restricted));
			}
			catch (SSLException | GeneralSecurityException | IllegalArgumentException ex) {
				throw diagnosis.rejected(ex);
			}
		});
	}

	TlsMaterial open(String bundle) {
		return this.opened.open(bundle, this.bundles.getBundle(bundle));
	}

	/**
	 * Start to open the server's bundle on another thread. Decrypting its private key
	 * takes long, and the application can start other beans meanwhile.
	 */
	public void openAhead() {
		String bundle = (this.serverBundle == null && this.development) ? DEVELOPMENT_BUNDLE : this.serverBundle;
		if (bundle != null) {
			RpcThreads.ofStartingApplication().named("rpcnet-tls").newThread(() -> tryOpen(bundle)).start();
		}
	}

	private void tryOpen(String bundle) {
		try {
			open(bundle);
		}
		catch (RuntimeException ex) {
			// The side that needs the bundle tries again, and explains the failure
		}
	}

	/** Describe the peers that were rejected in the last 30 seconds. */
	public List<String> rejectedPeers() {
		return this.rejections.recent();
	}

	/** Watch certificates from their first use until this is closed. */
	public void watch(ExpiryWatch watch) {
		this.expiry = watch;
		onUse((bundle) -> watch.follow(this));
	}

	/** Return those of the given certificates that the watch warns about. */
	public List<ChainCertificate> expiring(List<ChainCertificate> certificates) {
		return (this.expiry != null) ? this.expiry.expiring(certificates) : List.of();
	}

	/**
	 * Stop to look for changes of revoked certificates.
	 */
	@Override
	public void close() {
		this.revocationChecks.dispose();
		if (this.expiry != null) {
			this.expiry.close();
		}
	}

	/**
	 * Return the updates of the bundles that are in use.
	 * @return always the same object
	 */
	public RpcCertificates updates() {
		return this.updates;
	}

	/**
	 * Add a listener that is called once for each bundle, when the first side uses it and
	 * on that side's thread.
	 * @param listener the listener, which gets the bundle's name
	 */
	public void onUse(Consumer<String> listener) {
		this.useListeners.add(listener);
	}

	List<String> bundlesInUse() {
		return this.uses.stream().map(Use::bundle).distinct().toList();
	}

	/** Return a bundle that is in use, as it was opened last. */
	SslBundle bundle(String name) {
		return this.opened.get(name).bundle();
	}

	/**
	 * Replace a bundle that is in use, for all new connections.
	 * @param reader reads the new bundle
	 * @return false if it has the same certificates as before
	 * @throws FailureAnalyzedException if one of the sides cannot use the new bundle; all
	 * of them keep the old one then
	 */
	boolean update(String name, Supplier<SslBundle> reader) {
		List<Use> affected = this.uses.stream().filter((use) -> use.bundle().equals(name)).toList();
		TlsMaterial before = this.opened.get(name);
		TlsMaterial after = affected.get(0).diagnosis().explain(() -> this.opened.readUpdate(name, reader.get()));
		if (before.holdsTheSameAs(after)) {
			return false;
		}
		Map<TlsContext, TlsContext> successors = new LinkedHashMap<>();
		affected.forEach((use) -> successors.put(use.context(),
				use.diagnosis().explain(() -> newContext(use.diagnosis(), use.admission(), after))));
		successors.forEach(TlsContext::replaceWith);
		this.opened.put(name, after.succeeding(before));
		return true;
	}

	/**
	 * End the connections whose peers' certificates have expired or are not trusted any
	 * more.
	 * @return whether there were none
	 */
	public boolean checkPeers() {
		// Not allMatch, which would stop at the first context with such a connection
		return this.uses.stream().filter((use) -> !use.context().checkPeers()).toList().isEmpty();
	}

	/**
	 * Return this node's certificates, from the bundles that are in use.
	 * @return one certificate for each chain, sorted by bundle and chain; no private keys
	 */
	public List<ChainCertificate> certificates() {
		return this.opened.certificates();
	}

	/**
	 * Add a listener that runs whenever {@link #certificates()} have changed, on the
	 * thread that changed them. It must not block.
	 */
	public void addListener(Runnable listener) {
		this.opened.addListener(listener);
	}

	/**
	 * The peers that a side accepts, of those that its bundle trusts.
	 *
	 * @param clientAuth what it asks of its clients, or null if it only connects
	 * @param identities the names of which a peer must have one
	 */
	private record Admission(@Nullable ClientAuth clientAuth, PeerIdentities identities) {

	}

	/**
	 * A side that uses a bundle.
	 */
	private record Use(BundleDiagnosis diagnosis, Admission admission, TlsContext context) {

		private String bundle() {
			return this.diagnosis.bundle();
		}

	}

}
