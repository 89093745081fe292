package io.rpcnet.service;

import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.netty.channel.DefaultChannelId;
import io.netty.channel.epoll.Epoll;
import io.rsocket.core.RSocketServer;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;

import io.rpcnet.internal.thread.DaemonThreads;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wire.NettyThreadLocals;

/**
 * Prepares the RPC listener on other threads while the main thread reads the contracts.
 * The listener repeats each step, and so reports a failure.
 * <p>
 * It starts no earlier, because Netty and the JDK read system properties once, and beans
 * of the application may set them.
 */
final class BackgroundInitialization {

	/** Also turns off the background initialization of Spring Boot. */
	private static final String IGNORE = "spring.backgroundpreinitializer.ignore";

	private static final AtomicBoolean librariesStarted = new AtomicBoolean();

	private BackgroundInitialization() {
	}

	static void start(TlsContexts tls) {
		if (Boolean.getBoolean(IGNORE) || NativeDetector.inNativeImage()) {
			return;
		}
		tls.openAhead();
		if (!librariesStarted.getAndSet(true)) {
			// These static initializers refer to each other, and could deadlock on two
			// threads
			NettyThreadLocals.initializeBuffers();
			DaemonThreads.named("rpcnet-startup").newThread(BackgroundInitialization::initializeLibraries).start();
		}
	}

	private static void initializeLibraries() {
		try {
			Epoll.isAvailable();
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(new KeyManager[0], new TrustManager[0], null);
			context.getSupportedSSLParameters();
			DefaultChannelId.newInstance();
			RSocketServer.create();
		}
		catch (GeneralSecurityException | RuntimeException | LinkageError ex) {
			LoggerFactory.getLogger(BackgroundInitialization.class).debug("Background initialization failed", ex);
		}
	}

}
