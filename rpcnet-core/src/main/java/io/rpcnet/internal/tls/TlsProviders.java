package io.rpcnet.internal.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.internal.PlatformDependent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

import io.rpcnet.internal.log.Printable;

/**
 * Chooses the TLS library for an SSL bundle: BoringSSL if {@code netty-tcnative} is on
 * the classpath and supports the bundle's kinds of keys, otherwise the JDK.
 */
final class TlsProviders {

	private static final Logger logger = LoggerFactory.getLogger(TlsContexts.class);

	private static final String LIBRARY = "io.netty.internal.tcnative.SSLContext";

	/** What the kernel has loaded for this process. Exists on Linux only. */
	private static final Path LOADED = Path.of("/proc/self/maps");

	private final Path loaded;

	private final Set<String> warned = ConcurrentHashMap.newKeySet();

	private final SingletonSupplier<Boolean> available = SingletonSupplier
		.of(() -> ClassUtils.isPresent(LIBRARY, OpenSsl.class.getClassLoader()) && !isOnMusl() && hasNativeLibrary());

	TlsProviders() {
		this(LOADED);
	}

	TlsProviders(Path loaded) {
		this.loaded = loaded;
	}

	SslProvider choose(String bundle, TlsMaterial material) {
		boolean boring = this.available.obtain();
		if (boring && !material.hasEdwardsKey()) {
			return SslProvider.OPENSSL;
		}
		if (boring && this.warned.add(bundle)) {
			logger.warn("SSL bundle '{}' has Ed25519 keys, which BoringSSL does not support, so the JDK's "
					+ "TLS is used for it. Nodes that use BoringSSL cannot connect to this node. Use EC "
					+ "keys, or remove netty-tcnative from all nodes", bundle);
		}
		return SslProvider.JDK;
	}

	private static boolean hasNativeLibrary() {
		if (!OpenSsl.isAvailable()) {
			logger.warn(
					"The JDK's TLS is used, because netty-tcnative is on the classpath, but its native library "
							+ "cannot be loaded: {}. Gradle includes the library only with a classifier: add "
							+ "runtimeOnly(\"io.netty:netty-tcnative-boringssl-static::{}-{}\")",
					Printable.text(OpenSsl.unavailabilityCause().getMessage()), PlatformDependent.normalizedOs(),
					PlatformDependent.normalizedArch());
		}
		return OpenSsl.isAvailable();
	}

	// The library is made for glibc. With musl, loading it can end the JVM
	private boolean isOnMusl() {
		try (Stream<String> files = Files.lines(this.loaded)) {
			boolean musl = files.anyMatch((file) -> file.contains("/ld-musl-") || file.contains("/libc.musl-"));
			if (musl) {
				logger.warn("The JDK's TLS is used, because BoringSSL from netty-tcnative does not run with "
						+ "the musl C library, as on Alpine Linux. For faster TLS, use an image with glibc");
			}
			return musl;
		}
		catch (IOException ex) {
			// No Linux, so no musl
			return false;
		}
	}

}
