package io.rpcnet.internal.connection;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.rsocket.transport.ServerTransport;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.tls.TlsContext;

/**
 * Serves calls over connections that this node opens to directors. It has no listener, so
 * it can be behind firewalls and NAT that let nothing in.
 */
public final class AttachedRpcServer extends AbstractRpcServer<DirectorLinks> {

	private final Settings settings;

	private final ConnectionSetup setup;

	private final Description description;

	/**
	 * Create the server. It connects when it is started.
	 * @param description what this node tells directors about itself
	 */
	public AttachedRpcServer(Settings settings, ConnectionAcceptor acceptor, DrainNotices notices,
			ReadinessNotices readiness, Description description) {
		this.settings = settings;
		this.setup = new ConnectionSetup(acceptor, settings.limits(), notices, readiness, null);
		this.description = description;
	}

	@Override
	DirectorLinks open() {
		this.description.starter().accept(() -> Optional.ofNullable(endpoint()).ifPresent(DirectorLinks::describe));
		return this.setup.bind(new Transport()).blockOptional().orElseThrow();
	}

	@Override
	void opened(DirectorLinks links) {
		links.describe();
	}

	@Override
	Mono<Void> close(DirectorLinks links) {
		return this.setup.notices().lastRequests().then(Mono.fromRunnable(links::dispose)).then(links.onClose());
	}

	@Override
	public InetSocketAddress address() {
		throw new IllegalStateException("This node has no listener, because 'rpcnet.node.attach-to' is set");
	}

	/**
	 * Return where callers reach this node: at its directors.
	 */
	@Override
	public String advertisedAddress() {
		return this.settings.directors().get(0).toString();
	}

	/**
	 * Gives the connections that directors have turned to RSocket.
	 */
	private final class Transport implements ServerTransport<DirectorLinks> {

		@Override
		public int maxFrameLength() {
			return AttachedRpcServer.this.settings.limits().frames().maxFrame();
		}

		@Override
		public Mono<DirectorLinks> start(ServerTransport.ConnectionAcceptor turned) {
			return Mono.fromSupplier(() -> new DirectorLinks(AttachedRpcServer.this.settings, turned,
					AttachedRpcServer.this.description.encoder()));
		}

	}

	/**
	 * What a worker tells its directors about itself.
	 *
	 * @param starter completes the description when the server starts, and receives what
	 * to run after each change
	 * @param encoder returns the description as members send it
	 */
	public record Description(Consumer<Runnable> starter, Supplier<byte[]> encoder) {

	}

	/**
	 * How to connect to directors.
	 *
	 * @param loops the event loops of the connections
	 * @param directors the addresses of directors, or of a load balancer in front of them
	 * @param tls the TLS context, or null for plain text
	 * @param verifyHostNames whether a director's certificate must match the configured
	 * host
	 * @param limits the limits of a listener, which directors must respect
	 * @param dataMimeType the usual format of payloads
	 */
	public record Settings(EventLoops loops, List<HostAndPort> directors, @Nullable TlsContext tls,
			boolean verifyHostNames, ListenerLimits limits, String dataMimeType) {

		boolean verifiesHost() {
			return this.tls != null && this.verifyHostNames;
		}

		NettyClientTransport transport(DirectorAddresses.Address director) {
			return new NettyClientTransport(this.loops, director.resolved().host(), director.resolved().port(),
					this.tls, verifiesHost() ? director.name() : null, this.limits.frames());
		}

	}

}
