package io.rpcnet.internal.operations.view;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactory;

import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.tls.RpcCertificates;

/**
 * Describes the certificates of this node, for operators and the health indicator.
 *
 * @param used returns the certificates in use
 * @param expiry returns those of the given certificates that expire soon
 * @param updates returns the last update of each SSL bundle
 */
public record CertificateReport(Supplier<List<ChainCertificate>> used, UnaryOperator<List<ChainCertificate>> expiry,
		Supplier<List<RpcCertificates.Update>> updates) {

	/** Create a report that looks up its beans when it is read. */
	public static CertificateReport of(BeanFactory beans) {
		return new CertificateReport(() -> all(beans, TlsContexts.class, TlsContexts::certificates),
				(used) -> all(beans, TlsContexts.class, (tls) -> tls.expiring(used)),
				() -> all(beans, RpcCertificates.class, RpcCertificates::updates));
	}

	static <B, T> List<T> all(BeanFactory beans, Class<B> type, Function<B, List<T>> items) {
		return beans.getBeanProvider(type).stream().map(items).flatMap(List::stream).toList();
	}

	public List<ChainCertificate> expiring() {
		return this.expiry.apply(this.used.get());
	}

	/** Return the updates whose files are not used. */
	public Stream<RpcCertificates.Update> rejected() {
		return this.updates.get().stream().filter((update) -> update.result() == RpcCertificates.Result.REFUSED);
	}

}
