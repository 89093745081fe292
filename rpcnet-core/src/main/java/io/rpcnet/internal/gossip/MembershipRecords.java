package io.rpcnet.internal.gossip;

import java.io.Externalizable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * The membership records of a message. A received record that was rejected names a member
 * with an empty address.
 *
 * @param records the engine's records, which are equal if member, state and incarnation
 * are
 * @param members the members that they name
 * @param leaving those of the members that are leaving
 */
public record MembershipRecords(List<Object> records, List<Member> members, Set<Member> leaving) {

	public static MembershipRecords of(Message message) {
		List<Object> records = new ArrayList<>();
		List<Member> members = new ArrayList<>();
		Set<Member> leaving = new HashSet<>();
		// Reads the records by serializing them, because their class is not public
		ValueWriter collector = new ValueWriter(OutputStream.nullOutputStream()) {

			@Override
			public void writeObject(@Nullable Object value) throws IOException {
				if (value instanceof Member member) {
					members.add(member);
				}
				else if (value == MemberStatus.LEAVING) {
					leaving.add(members.get(members.size() - 1));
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
		return new MembershipRecords(records, members, leaving);
	}

}
