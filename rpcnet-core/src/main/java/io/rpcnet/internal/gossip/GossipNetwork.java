package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.net.HostAndPort;

/**
 * A member's access to the network: {@link GossipTransport}, or a simulation in tests.
 * Messages can be lost without notice, which the protocol tolerates.
 */
public interface GossipNetwork extends Transport {

	/**
	 * Bind the listener.
	 * @param address the address; port 0 for any free one
	 * @return the bound address
	 * @throws IOException if the address cannot be bound; another may then be tried
	 */
	InetSocketAddress bind(InetSocketAddress address) throws IOException;

	/**
	 * Set the address of this node that the engine publishes.
	 * @param address the address, as host:port
	 */
	void advertise(String address);

	/**
	 * Set the listener for outgoing connections that end or cannot be opened.
	 * @param listener receives the address, and the cause, or null after a regular close
	 */
	void onLoss(BiConsumer<String, @Nullable Throwable> listener);

	/**
	 * Return whether there is any connection, in either direction, including those that
	 * are being opened.
	 * @return false only if no other node can know this one
	 */
	boolean isConnected();

	/**
	 * Return the thread that delivers messages, one at a time. It ends with
	 * {@link #close()}.
	 */
	Scheduler scheduler();

	/**
	 * Resolve all addresses of a host.
	 * @return the addresses, at least one, or the failure
	 */
	CompletableFuture<List<InetSocketAddress>> resolve(HostAndPort target);

	/**
	 * Close the listener and all connections, without notifying other nodes.
	 */
	void close();

	@Override
	default Mono<Message> requestResponse(String address, Message request) {
		String id = request.correlationId();
		Mono<Message> response = listen().filter((message) -> id.equals(message.correlationId())).next();
		return Flux.merge(response, send(address, request).then(Mono.empty())).next();
	}

}
