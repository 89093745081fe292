package io.rpcnet.internal.tls;

import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;

import io.rpcnet.tls.RpcCertificates;

/**
 * Uses the new certificates of SSL bundles whose files have changed. If they cannot be
 * used, the old ones stay in use here. What the application's other users of the bundle
 * get is decided by Spring Boot.
 */
final class BundleUpdates implements RpcCertificates {

	private static final Logger logger = LoggerFactory.getLogger(RpcCertificates.class);

	private final TlsContexts contexts;

	private final SslBundles bundles;

	private final Function<String, @Nullable SslBundle> reader;

	private final Map<String, Update> last = new ConcurrentSkipListMap<>();

	/**
	 * Start to follow the updates of all bundles that are in use, now or later.
	 * @param reader reads the files of a bundle again; returns null for a bundle without
	 * files
	 */
	BundleUpdates(TlsContexts contexts, SslBundles bundles, Function<String, @Nullable SslBundle> reader) {
		this.contexts = contexts;
		this.bundles = bundles;
		this.reader = reader;
		contexts.onUse(this::follow);
	}

	// Boot's registry keeps its handlers, and a closed meter registry may keep that one:
	// neither must hold the application
	private void follow(String name) {
		WeakReference<BundleUpdates> updates = new WeakReference<>(this);
		this.bundles.addBundleUpdateHandler(name, (updated) -> {
			BundleUpdates open = updates.get();
			// The same one comes back when this class updates the registry itself
			if (open != null && updated != open.contexts.bundle(name)) {
				open.update(name, () -> updated);
			}
		});
	}

	@Override
	public List<Update> reload() {
		return this.contexts.bundlesInUse().stream().map(this::reload).toList();
	}

	@Override
	public List<Update> updates() {
		return List.copyOf(this.last.values());
	}

	private Update reload(String name) {
		Update update = update(name,
				() -> Objects.requireNonNullElseGet(this.reader.apply(name), () -> this.bundles.getBundle(name)));
		SslBundle used = this.contexts.bundle(name);
		if (update.result() != Result.REFUSED && this.bundles instanceof SslBundleRegistry registry
				&& this.bundles.getBundle(name) != used) {
			registry.updateBundle(name, used);
		}
		return update;
	}

	// Boot calls the update handlers of a bundle one after the other, and stops at the
	// first exception: this method must not throw one
	private synchronized Update update(String name, Supplier<SslBundle> reader) {
		Update update = take(name, reader);
		if (update.result() != Result.UNCHANGED) {
			this.last.put(name, update);
		}
		return update;
	}

	private Update take(String name, Supplier<SslBundle> reader) {
		try {
			if (!this.contexts.update(name, reader)) {
				return new Update(name, Result.UNCHANGED, null, Instant.now());
			}
			logger.info("New connections use the updated certificates of SSL bundle '{}'", name);
			return new Update(name, Result.TAKEN, null, Instant.now());
		}
		catch (FailureAnalyzedException ex) {
			logger.warn("{} The previously loaded certificates stay in use. {}", ex.analysis().getDescription(),
					ex.analysis().getAction());
			return new Update(name, Result.REFUSED, ex.analysis().getDescription(), Instant.now());
		}
	}

}
