package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * The members that the membership records of a message name. A received record that was
 * rejected names a member with an empty address.
 *
 * @param all the members in any state
 * @param alive the members that are ALIVE
 */
public record MembershipRecords(List<Member> all, List<Member> alive) {

	public static MembershipRecords of(Message message) {
		Collector collector = collect(message);
		return new MembershipRecords(collector.all, collector.alive);
	}

	/**
	 * Return an object that is equal for messages with the same members, states and
	 * incarnations.
	 */
	static Object keyOf(Message message) {
		return collect(message).records;
	}

	private static Collector collect(Message message) {
		Collector collector = new Collector();
		try {
			collector.writeObject(message.data());
		}
		catch (IOException ex) {
			// The transport reports why the message cannot be sent
			return new Collector();
		}
		return collector;
	}

	/**
	 * Reads membership records by serializing them, because their class is not public.
	 */
	private static final class Collector extends ValueWriter {

		private final List<Object> records = new ArrayList<>();

		private final List<Member> all = new ArrayList<>();

		private final List<Member> alive = new ArrayList<>();

		Collector() {
			super(OutputStream.nullOutputStream());
		}

		@Override
		public void writeObject(@Nullable Object value) throws IOException {
			if (value instanceof Member member) {
				this.all.add(member);
			}
			else if (value == MemberStatus.ALIVE && !this.all.isEmpty()) {
				this.alive.add(this.all.get(this.all.size() - 1));
			}
			else if (value != null && WireKind.ofValue(value) == WireKind.RECORD) {
				this.records.add(value);
			}
			super.writeObject(value);
		}

	}

}
