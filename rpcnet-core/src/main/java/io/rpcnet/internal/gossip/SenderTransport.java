package io.rpcnet.internal.gossip;

import java.util.function.BiPredicate;

import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The transport of one part of the engine. It writes the address of this node into each
 * message, because the receiver responds to it.
 *
 * @param transport sends the messages
 * @param prefix the beginning of the qualifiers that this part receives
 * @param filter rejects the one-way messages that are to be dropped, by address and
 * message
 */
record SenderTransport(Transport transport, String prefix, BiPredicate<String, Message> filter) implements Transport {

	SenderTransport(Transport transport, String prefix) {
		this(transport, prefix, (address, message) -> true);
	}

	private Message signed(Message message) {
		return Message.with(message).sender(address()).build();
	}

	@Override
	public Mono<Void> send(String address, Message message) {
		return Mono.defer(() -> this.filter.test(address, message) ? this.transport.send(address, signed(message))
				: Mono.empty());
	}

	@Override
	public Mono<Message> requestResponse(String address, Message request) {
		return Mono.defer(() -> this.transport.requestResponse(address, signed(request)));
	}

	@Override
	public Flux<Message> listen() {
		return this.transport.listen()
			.filter((message) -> message.qualifier().startsWith(this.prefix) && !ReportExchange.isReport(message))
			.map(SenderTransport::uncorrelated);
	}

	// The engine would ignore the response to an IncarnationCheck for its correlation id
	private static Message uncorrelated(Message message) {
		return MembershipProtocolImpl.SYNC_ACK.equals(message.qualifier())
				? Message.with(message).correlationId(null).build() : message;
	}

	@Override
	public String address() {
		return this.transport.address();
	}

	@Override
	public Mono<Transport> start() {
		return this.transport.start();
	}

	@Override
	public Mono<Void> stop() {
		return this.transport.stop();
	}

	@Override
	public boolean isStopped() {
		return this.transport.isStopped();
	}

}
