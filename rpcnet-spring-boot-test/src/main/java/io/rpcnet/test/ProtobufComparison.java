package io.rpcnet.test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.Keywords;
import io.rpcnet.internal.schema.Nullability;

/**
 * Compares protobuf messages. Typed clients identify fields and constants by their
 * numbers, and callers that use JSON by their names, so both must stay.
 *
 * @see "Protocol Buffers, Language Guide, Updating a Message Type"
 */
final class ProtobufComparison {

	private static final String MISREAD = "calls to %s lose or misread its value";

	private final Findings findings;

	/** A message may contain itself. */
	private final Set<String> compared = new HashSet<>();

	private final Queue<Runnable> pending = new ArrayDeque<>();

	private ProtobufComparison(Findings findings) {
		this.findings = findings;
	}

	/** Compare two values, of which at least one is a message. */
	static void run(PayloadValue before, PayloadValue now, String place, Findings findings) {
		String known = before.messageName();
		String current = now.messageName();
		if (before.isMessage() && now.isMessage() && (known.isEmpty() || current.isEmpty())) {
			// Older files do not describe messages, which a reminder reports
			if (!known.isEmpty()) {
				findings.warn(place + " no longer has a descriptor",
						"the check cannot tell whether calls to %s still work. Generate it for com.google.protobuf:protobuf-java");
			}
		}
		else if (known.isEmpty() || !known.equals(current)) {
			findings.add("%s changed from %s to %s".formatted(place, before, now), MISREAD);
		}
		else {
			ProtobufComparison comparison = new ProtobufComparison(findings);
			comparison.compareDefinitions(before, now);
			for (Runnable next = comparison.pending.poll(); next != null; next = comparison.pending.poll()) {
				next.run();
			}
		}
	}

	/** Compare the messages or enums that two values of the same type consist of. */
	private void compareDefinitions(PayloadValue before, PayloadValue now) {
		PayloadValue known = definition(before);
		PayloadValue current = definition(now);
		String name = known.schema().path("title").asString("");
		if (!name.isEmpty() && !current.schema().isMissingNode() && this.compared.add(name)) {
			this.pending.add(() -> compareMembers(name, known, current));
		}
	}

	private static PayloadValue definition(PayloadValue value) {
		JsonNode use = Nullability.firstChoice(value.schema());
		JsonNode element = use.has("items") ? use.get("items") : use.optional("additionalProperties").orElse(use);
		String pointer = element.path("$ref").asString("#/none").substring(1);
		return new PayloadValue(value.document().at(pointer), value.document());
	}

	private void compareMembers(String type, PayloadValue before, PayloadValue now) {
		List<Member> known = members(type, before);
		List<Member> current = members(type, now);
		for (Member member : known) {
			Optional<Member> same = find(current, (other) -> other.name().equals(member.name()));
			Optional<Member> successor = find(current, (other) -> other.number() == member.number());
			if (same.isPresent()) {
				compare(member, same.get(), known, current);
			}
			else if (successor.isPresent()) {
				this.findings.add(
						"the number %d of %s now belongs to '%s'".formatted(member.number(), member,
								successor.get().name()),
						"calls to %s mix up their values, or lose them if they use JSON");
			}
			else if (member.required()) {
				this.findings.add(member + " was removed, but is required", "calls to %s may fail");
			}
			else if (reservation(member.number(), now).isPresent()) {
				this.findings.warn(member + " was removed", "callers of %s that still use it lose its value");
			}
			else {
				this.findings.add("%s was removed without 'reserved %d;'".formatted(member, member.number()),
						"calls to %s will misread it once its number is reused");
			}
		}
		current.stream()
			.filter((member) -> find(known, (other) -> other.name().equals(member.name())).isEmpty())
			.forEach((added) -> checkAdded(added, before));
		for (JsonNode range : before.schema().path(Keywords.PROTOBUF_RESERVED)) {
			long free = firstFree(range.path(0).asInt(0), now, current);
			if (free <= range.path(1).asInt(0)) {
				this.findings.add("'%s' no longer has 'reserved %d;'".formatted(type, free),
						"calls to %s will misread values once the number is reused");
			}
		}
	}

	/**
	 * Return the first number, from the given one, that is neither reserved nor in use.
	 */
	private static long firstFree(long number, PayloadValue definition, List<Member> members) {
		Optional<JsonNode> range = reservation(number, definition);
		if (range.isPresent()) {
			return firstFree(range.get().path(1).asLong(0) + 1, definition, members);
		}
		return find(members, (member) -> member.number() == number).isPresent()
				? firstFree(number + 1, definition, members) : number;
	}

	private void checkAdded(Member added, PayloadValue before) {
		if (reservation(added.number(), before).isPresent()) {
			this.findings.add("%s reuses the reserved number %d".formatted(added, added.number()), MISREAD);
		}
		if (added.required() && this.findings.isRequest()) {
			this.findings.add(added + " is new and required", "calls to %s without it fail");
		}
	}

	private void compare(Member before, Member now, List<Member> known, List<Member> current) {
		if (before.number() != now.number()) {
			this.findings.add("the number of %s changed from %d to %d".formatted(before, before.number(), now.number()),
					MISREAD);
		}
		else if (!before.type().equals(now.type())) {
			this.findings.add("%s changed from %s to %s".formatted(before, before.type(), now.type()), MISREAD);
		}
		else {
			compareDefinitions(before.value(), now.value());
			compareFallbacks(before, now);
		}
		if (!rivals(before, known, current).equals(rivals(now, current, known))) {
			this.findings.add(before + " now shares a oneof with other fields than before", MISREAD);
		}
		Direction direction = this.findings.direction();
		if (direction.reader(before, now).required() && !direction.writer(before, now).required()) {
			this.findings.add(before + (now.required() ? " is now required" : " is no longer required"),
					"calls to %s without it fail");
		}
	}

	/** Compare what a reader gets for an absent field and for an unknown constant. */
	private void compareFallbacks(Member before, Member now) {
		if (!this.findings.isRequest() && before.keyword(Keywords.PROTOBUF_CLOSED).asBoolean(false)) {
			List<Member> known = members(before.type(), definition(before.value()));
			members(now.type(), definition(now.value())).stream()
				.filter((constant) -> find(known, (other) -> other.number() == constant.number()).isEmpty())
				.forEach((added) -> this.findings.add(
						"%s can now be '%s', but its enum is closed".formatted(before, added.name()),
						"callers of %s lose the value, or get the default constant"));
		}
		// Older files record neither presence nor defaults
		if (!before.keyword(Keywords.PROTOBUF_PRESENCE).isBoolean()
				|| this.findings.direction().writer(before, now).required()) {
			return;
		}
		if (!before.defaultValue().equals(now.defaultValue())) {
			this.findings.add("the default of %s changed from %s to %s".formatted(before, before.defaultValue(),
					now.defaultValue()), "calls to %s without it get another value");
		}
		if (before.hasPresence() && !now.hasPresence()) {
			this.findings.add(before + " no longer has presence",
					"calls to %s mix up an absent value with zero or an empty one");
		}
		else if (!before.hasPresence() && now.hasPresence() && this.findings.isRequest()) {
			this.findings.warn(before + " now has presence",
					"zero or an empty value from callers of %s arrives as absent");
		}
	}

	/** Return the other fields in the oneof of a field that both versions have. */
	private static Set<String> rivals(Member field, List<Member> own, List<Member> others) {
		Set<String> rivals = new HashSet<>();
		for (Member member : field.oneof().isEmpty() ? List.<Member>of() : own) {
			if (member != field && member.oneof().equals(field.oneof())
					&& find(others, (other) -> other.name().equals(member.name())).isPresent()) {
				rivals.add(member.name());
			}
		}
		return rivals;
	}

	private static Optional<Member> find(List<Member> members, Predicate<Member> condition) {
		return members.stream().filter(condition).findFirst();
	}

	private static Optional<JsonNode> reservation(long number, PayloadValue definition) {
		return definition.schema()
			.path(Keywords.PROTOBUF_RESERVED)
			.valueStream()
			.filter((range) -> range.path(0).asInt(0) <= number && number <= range.path(1).asInt(0))
			.findFirst();
	}

	private static List<Member> members(String type, PayloadValue definition) {
		List<Member> members = new ArrayList<>();
		List<String> required = PayloadValue.strings(definition.schema().path("required"));
		PayloadValue properties = definition.at("properties");
		properties.schema()
			.forEachEntry((name, field) -> members.add(new Member(type, name,
					field.path(Keywords.PROTOBUF_NUMBER).asInt(0), required.contains(name), properties.at(name))));
		PayloadValue constants = definition.at(Keywords.PROTOBUF_CONSTANTS);
		constants.schema()
			.forEachEntry(
					(name, number) -> members.add(new Member(type, name, number.asInt(0), false, constants.at(name))));
		return members;
	}

	/**
	 * A field of a message, or a constant of an enum.
	 *
	 * @param owner the full name of the message or enum
	 * @param name the name in JSON
	 * @param number the number in the binary format
	 * @param required whether it is a required field of proto2
	 * @param value the schema of a field
	 */
	private record Member(String owner, String name, int number, boolean required, PayloadValue value) {

		private String type() {
			return keyword(Keywords.PROTOBUF_TYPE).asString("");
		}

		private String oneof() {
			return keyword(Keywords.PROTOBUF_ONEOF).asString("");
		}

		private boolean hasPresence() {
			return keyword(Keywords.PROTOBUF_PRESENCE).asBoolean(false);
		}

		private String defaultValue() {
			return keyword(Keywords.PROTOBUF_DEFAULT).stringValueOpt().map("'%s'"::formatted).orElse("zero or empty");
		}

		private JsonNode keyword(String name) {
			return this.value.schema().path(name);
		}

		@Override
		public String toString() {
			return "'%s.%s'".formatted(this.owner, this.name);
		}

	}

}
