package io.rpcnet.internal.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.X509TrustManager;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

import io.rpcnet.internal.tls.HandshakeTrustManager.Result;

/**
 * The open TLS connections of a side, for checks of their peers' certificates. A
 * handshake checks a certificate only once, and it may expire or be revoked while the
 * connection is open.
 */
final class TlsConnections {

	private static final int MAX_FORMER = 1000;

	private final Supplier<X509TrustManager> trust;

	private final RejectionNotifier notifier;

	private final Set<SslHandler> open = ConcurrentHashMap.newKeySet();

	private final AtomicInteger checks = new AtomicInteger();

	private volatile Set<X509Certificate> formerAuthorities = Set.of();

	/**
	 * Create the collection, which is empty.
	 * @param trust returns the current trust manager
	 * @param notifier gets the peers that are no longer trusted
	 */
	TlsConnections(Supplier<X509TrustManager> trust, RejectionNotifier notifier) {
		this.trust = trust;
		this.notifier = notifier;
	}

	/**
	 * Return the number of checks so far, for {@link #follow}. Must be called before the
	 * handler of the connection is created.
	 */
	int checks() {
		return this.checks.get();
	}

	/**
	 * Record the rejection if the handshake of a connection fails. Otherwise, check its
	 * peer again until the connection closes.
	 * @param manager the trust manager of the handler
	 * @param before the result of {@link #checks()} before the handler was created
	 */
	SslHandler follow(Channel channel, SslHandler handler, X509TrustManager manager, int before) {
		handler.handshakeFuture().addListener((handshake) -> {
			Result result = (manager instanceof HandshakeTrustManager ours) ? ours.forget(handler.engine()) : null;
			if (handshake.isSuccess()) {
				open(handler, result != null, before);
			}
			else if (result != null && result.rejection() != null) {
				report(channel, result.chain(), result.rejection());
			}
		});
		return handler;
	}

	private void report(Channel channel, X509Certificate[] chain, CertificateException rejection) {
		String reason = RejectionReasonFinder.of(chain, rejection, TlsMaterial.authorities(this.trust.get()),
				this.formerAuthorities);
		if (reason != null) {
			this.notifier.add(chain[0], channel.remoteAddress(), reason);
		}
	}

	/**
	 * Remember the CAs that were trusted until now and are not any more.
	 */
	void rememberAuthorities(X509TrustManager before) {
		Set<X509Certificate> current = TlsMaterial.authorities(this.trust.get());
		this.formerAuthorities = Stream
			.concat(TlsMaterial.authorities(before).stream(), this.formerAuthorities.stream())
			.filter((authority) -> !current.contains(authority))
			.distinct()
			.limit(MAX_FORMER)
			.collect(Collectors.toUnmodifiableSet());
	}

	private void open(SslHandler handler, boolean checked, int before) {
		this.open.add(handler);
		channel(handler).closeFuture().addListener((closed) -> this.open.remove(handler));
		// TLS does not check the certificate when a session is resumed, though
		// it may have expired since the session began. And trust may have
		// changed since the check
		if (!checked || this.checks.get() != before) {
			check(handler, this.trust.get());
		}
	}

	private static Channel channel(SslHandler handler) {
		return handler.handshakeFuture().getNow();
	}

	/**
	 * Check all peers again, and fire a {@link DistrustedPeer} in the pipeline of each
	 * connection whose peer is no longer trusted.
	 * @return whether there is none
	 */
	boolean checkPeers() {
		this.checks.incrementAndGet();
		X509TrustManager current = this.trust.get();
		// Not allMatch, which would stop at the first distrusted peer
		return this.open.stream().filter((handler) -> !check(handler, current)).toList().isEmpty();
	}

	private boolean check(SslHandler handler, X509TrustManager trust) {
		X509Certificate[] chain = HandshakeTrustManager.chain(handler.engine());
		try {
			HandshakeTrustManager.check(chain, handler.engine().getUseClientMode(), trust);
			return true;
		}
		catch (CertificateException ex) {
			// Makes the next handshake a full one, in which the peer may
			// show a renewed certificate
			handler.engine().getSession().invalidate();
			Channel channel = channel(handler);
			this.notifier.add(chain[0], channel.remoteAddress(), RejectionReasonFinder.of(ex));
			// Directly after the handshake, the event precedes all data
			channel.pipeline()
				.fireUserEventTriggered(
						new DistrustedPeer(String.valueOf(ex.getMessage()), ex instanceof RevokedCertificateException));
			return false;
		}
	}

}
