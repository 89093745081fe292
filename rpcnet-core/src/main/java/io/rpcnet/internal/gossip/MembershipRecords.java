package io.rpcnet.internal.gossip;

import java.io.Externalizable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * The membership records of a message. A received record that was rejected names a member
 * with an empty address.
 *
 * @param records the engine's records, which are equal if member, state and incarnation
 * are
 * @param members the members that they name
 */
public record MembershipRecords(List<Object> records, List<Member> members) {

	public static MembershipRecords of(Message message) {
		List<Object> records = new ArrayList<>();
		List<Member> members = new ArrayList<>();
		// Reads the records by serializing them, because their class is not public
		ValueWriter collector = new ValueWriter(OutputStream.nullOutputStream()) {

			@Override
			public void writeObject(@Nullable Object value) throws IOException {
				if (value instanceof Member member) {
					members.add(member);
				}
				else if (value instanceof Externalizable object) {
					if (WireKind.ofValue(object) == WireKind.RECORD) {
						records.add(object);
					}
					object.writeExternal(this);
				}
			}

		};
		try {
			collector.writeObject(message.data());
		}
		catch (IOException ex) {
			// The transport reports why the message cannot be sent
		}
		return new MembershipRecords(records, members);
	}

}
