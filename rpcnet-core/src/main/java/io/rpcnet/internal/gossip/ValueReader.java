package io.rpcnet.internal.gossip;

import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link ValueWriter} has written, but from untrusted peers. Each value must
 * be of a kind that fits its place, and no number can make the engine allocate more than
 * the received bytes can fill.
 */
final class ValueReader extends ByteBufInputStream implements ObjectInput {

	// A request contains gossips, a gossip a message, a message a record, and
	// a record a member
	private static final int MAX_DEPTH = 6;

	static final int MAX_TEXT = 1024;

	private static final int MAX_HEADERS = 16;

	private static final int MAX_ELEMENTS = 20_000;

	private static final int MIN_ELEMENT_SIZE = 15;

	// Far more than nodes send today, because later versions may send more
	static final int MAX_METADATA = 16 * 1024;

	private static final int MAX_INCARNATION = 1 << 30;

	/** A record of a namespace that does not exist, which the engine ignores. */
	private static final Externalizable IGNORED_RECORD = ignoredRecord();

	private final ByteBuf source;

	private final @Nullable KnownMembers knownMembers;

	private @Nullable WireKind outer;

	private int position;

	private int depth;

	private @Nullable String lastText;

	private @Nullable String correlationId;

	private @Nullable String gossiper;

	private @Nullable Member subject;

	private @Nullable MemberStatus status;

	private int incarnation;

	private @Nullable String objection;

	private boolean accepted = true;

	/**
	 * Create a reader.
	 * @param knownMembers checks the records of others, or null to accept all
	 */
	ValueReader(ByteBuf source, @Nullable KnownMembers knownMembers) {
		super(source);
		this.source = source;
		this.knownMembers = knownMembers;
	}

	private static Externalizable ignoredRecord() {
		ByteBuf buffer = Unpooled.buffer();
		ValueWriter writer = new ValueWriter(new ByteBufOutputStream(buffer));
		try {
			writer.writeObject(new Member("", null, "", ""));
			writer.writeObject(MemberStatus.SUSPECT);
			writer.writeInt(0);
			return new ValueReader(buffer, null).readInner(WireKind.RECORD);
		}
		catch (ClassNotFoundException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	@SuppressWarnings("NullAway") // ObjectInput does not say that an object can be null
	public @Nullable Object readObject() throws ClassNotFoundException, IOException {
		WireKind kind = WireKind.ofTag(readUnsignedByte());
		boolean fits = (this.outer != null) ? this.outer.holds(this.position++, kind) : kind == WireKind.MESSAGE;
		if (!fits) {
			throw new MalformedMessageException(kind + " within " + this.outer);
		}
		if (kind.isConstant()) {
			Object constant = kind.constant(readUnsignedByte());
			if (constant instanceof MemberStatus told) {
				this.status = told;
			}
			return constant;
		}
		return switch (kind) {
			case NULL -> null;
			case TEXT -> readHeaderValue();
			default -> readInner(kind);
		};
	}

	// Records are checked before their message is complete, but after its headers
	private String readHeaderValue() throws IOException {
		String name = this.lastText;
		String value = readUTF();
		if (Message.HEADER_CORRELATION_ID.equals(name)) {
			this.correlationId = value;
		}
		return value;
	}

	private Externalizable readInner(WireKind kind) throws ClassNotFoundException, IOException {
		if (this.depth == MAX_DEPTH) {
			throw new MalformedMessageException("nested too deeply");
		}
		WireKind enclosing = this.outer;
		int resume = this.position;
		this.outer = kind;
		this.position = 0;
		this.depth++;
		Externalizable value = kind.newObject();
		value.readExternal(this);
		if (kind == WireKind.MESSAGE) {
			MessageShape.check(value, enclosing == null);
		}
		this.outer = enclosing;
		this.position = resume;
		this.depth--;
		if (value instanceof Member member) {
			setSubject(member);
		}
		return (kind == WireKind.RECORD) ? filter(value) : value;
	}

	private void setSubject(Member member) {
		this.subject = member;
		if (this.outer == WireKind.METADATA_REQUEST && this.knownMembers != null && !this.knownMembers.isSelf(member)) {
			// The engine would log each request that is meant for another node
			reject(KnownMembers.UNREPORTED);
		}
	}

	// The engine applies each record of a leaving member, even an old one
	private Externalizable filter(Externalizable record) {
		String objected = admitRecord();
		if (objected == null) {
			return record;
		}
		reject(objected);
		return IGNORED_RECORD;
	}

	private @Nullable String admitRecord() {
		if (this.knownMembers == null || this.subject == null || this.status == null) {
			return null;
		}
		return this.knownMembers.admit(this.gossiper, this.correlationId, this.subject, this.status, this.incarnation);
	}

	private void reject(String objected) {
		this.accepted = false;
		if (this.subject != null && !objected.equals(KnownMembers.UNREPORTED)) {
			this.objection = "about the node %s: %s".formatted(this.subject.id(), objected);
		}
	}

	/**
	 * Return whether the engine is to get the message that was read. A member list is
	 * usable, because its rejected records are replaced by one that the engine ignores.
	 */
	boolean isUsable(Message message) {
		return this.accepted || MembershipProtocolImpl.SYNC.equals(message.qualifier())
				|| MembershipProtocolImpl.SYNC_ACK.equals(message.qualifier());
	}

	/**
	 * Return the last reason for a rejection that should be logged, or null.
	 */
	@Nullable String objection() {
		return this.objection;
	}

	@Override
	public int readInt() throws IOException {
		int value = super.readInt();
		if (value < 0 || value > greatestInt()) {
			throw new MalformedMessageException("number %d within %s".formatted(value, this.outer));
		}
		this.incarnation = value;
		return value;
	}

	// Each kind contains one number, which is mostly a size by which the engine allocates
	private int greatestInt() {
		if (this.outer == null) {
			return -1;
		}
		return switch (this.outer) {
			case MESSAGE -> MAX_HEADERS;
			case SYNC, GOSSIP_REQUEST -> Math.min(MAX_ELEMENTS, this.source.readableBytes() / MIN_ELEMENT_SIZE);
			case METADATA_RESPONSE -> Math.min(MAX_METADATA, this.source.readableBytes());
			case RECORD -> MAX_INCARNATION;
			default -> -1;
		};
	}

	@Override
	public String readUTF() throws IOException {
		if (this.source.readableBytes() < Short.BYTES
				|| this.source.getUnsignedShort(this.source.readerIndex()) > MAX_TEXT) {
			throw new MalformedMessageException("string too long");
		}
		String text = super.readUTF();
		if (text.chars().anyMatch(Character::isISOControl)) {
			// The text is used in logs and paths
			throw new MalformedMessageException("string with control characters");
		}
		if (this.outer == WireKind.GOSSIP) {
			this.gossiper = text;
		}
		this.lastText = text;
		return text;
	}

}
