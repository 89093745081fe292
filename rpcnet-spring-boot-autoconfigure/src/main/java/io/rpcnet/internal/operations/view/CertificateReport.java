package io.rpcnet.internal.operations.view;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.springframework.beans.factory.ObjectProvider;

import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.tls.RpcCertificates;

/**
 * Describes the certificates of this node, for operators and the health indicator.
 *
 * @param used returns the certificates in use
 * @param expiry returns those of the given certificates that expire soon
 * @param updates returns the last update of each SSL bundle
 * @param rejectedPeers returns the peers whose certificates are no longer valid here
 */
public record CertificateReport(Supplier<List<ChainCertificate>> used, UnaryOperator<List<ChainCertificate>> expiry,
		Supplier<List<RpcCertificates.Update>> updates, Supplier<List<String>> rejectedPeers) {

	/** Create a report that obtains its sources only when it is read. */
	public static CertificateReport of(ObjectProvider<TlsContexts> tls, ObjectProvider<RpcCertificates> certificates) {
		return new CertificateReport(() -> all(tls, TlsContexts::certificates),
				(used) -> all(tls, (contexts) -> contexts.expiring(used)),
				() -> all(certificates, RpcCertificates::updates), () -> all(tls, TlsContexts::rejectedPeers));
	}

	private static <S, T> List<T> all(ObjectProvider<S> sources, Function<S, List<T>> items) {
		return sources.stream().map(items).flatMap(List::stream).toList();
	}

	public List<ChainCertificate> expiring() {
		return this.expiry.apply(this.used.get());
	}

	/** Return the updates whose files are not used. */
	public Stream<RpcCertificates.Update> rejected() {
		return this.updates.get().stream().filter((update) -> update.result() == RpcCertificates.Result.REFUSED);
	}

}
