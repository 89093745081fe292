package io.rpcnet.internal.cli.call;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.TypeNames;
import io.rpcnet.internal.cli.schema.Validator;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * A method of a contract, as the catalog of a node describes it.
 *
 * @param route the contract and the method
 * @param version the version of the contract, or 0 if it is unknown
 * @param interaction how it is called, as {@code request-response}
 * @param parameters the values that it takes, or none if they are unknown
 * @param item the type of what a channel takes in any number, or null for other methods
 * @param response the type of a response, or null if there is none
 * @param idempotent whether it may be called again
 * @param whyUnknown why the node does not describe the method, or null if it does
 */
public record Method(String route, int version, String interaction, List<Parameter> parameters, @Nullable Schema item,
		@Nullable Schema response, boolean idempotent, @Nullable String whyUnknown) {

	/**
	 * Read an entry of {@link Catalog#methods()}.
	 */
	static Method of(Json method) {
		String interaction = method.text("interaction");
		boolean channel = interaction.equals("request-channel");
		return new Method(method.text("contract") + "." + method.text("name"), (int) method.number("version"),
				interaction, parameters(method.at(channel ? "parameters" : "request"), method.items("parameterNames")),
				channel ? Schema.of(method.at("request")) : null,
				method.at("response").isNull() ? null : Schema.of(method.at("response")),
				method.at("idempotent").isTrue(), null);
	}

	/**
	 * Return a method of which only the name is known.
	 * @param version the version of its contract, or 0 for the newest
	 * @param cause why there is no description, as a clause
	 */
	static Method unknown(String route, int version, String cause) {
		return new Method(route, version, "request-response", List.of(), null, Schema.ANYTHING, false, cause);
	}

	private static List<Parameter> parameters(Json request, List<Json> names) {
		if (request.isNull()) {
			return List.of();
		}
		Schema schema = Schema.of(request);
		// A named type that is an array in JSON is still a single parameter
		boolean several = !schema.positions().isEmpty() && schema.title().isEmpty();
		List<Schema> types = several ? schema.positions() : List.of(schema);
		List<Parameter> parameters = new ArrayList<>();
		for (int i = 0; i < types.size(); i++) {
			parameters.add(new Parameter((i < names.size()) ? names.get(i).text() : "", i, types.get(i)));
		}
		return parameters;
	}

	public boolean isChannel() {
		return this.item != null;
	}

	public boolean isStream() {
		return this.interaction.equals("request-stream") || isChannel();
	}

	/**
	 * Return why the method cannot be called with JSON, or null if it can.
	 */
	public @Nullable String obstacle() {
		boolean opaque = Stream
			.concat(this.parameters.stream().map(Parameter::type), Stream.of(this.item, this.response))
			.anyMatch((type) -> type != null && type.keyword("contentMediaType").text().equals("application/protobuf"));
		return opaque ? "its protobuf messages have no JSON form; each node of the service needs "
				+ "com.google.protobuf:protobuf-java-util, and classes that were generated without the 'lite' option"
				: null;
	}

	/**
	 * Return the name without the contract.
	 */
	String name() {
		return MethodName.of(this.route).method();
	}

	/**
	 * Describe the method for people, as {@code count(item: string) -> int32}.
	 */
	public String describe() {
		List<String> taken = new ArrayList<>(this.parameters.stream().map(Parameter::describe).toList());
		if (this.item != null) {
			taken.add("stream of " + TypeNames.of(this.item));
		}
		String result = (this.response == null) ? "nothing" : TypeNames.ofResult(this.response);
		// The single result of a channel, such as a Mono, may be empty
		boolean many = isStream() && !(isChannel() && (this.response == null || this.response.isOptional()));
		return "%s(%s) -> %s%s%s".formatted(name(), String.join(", ", taken), many ? "stream of " : "", result,
				this.idempotent ? "  (idempotent)" : "");
	}

	/**
	 * List the parameters for an error message.
	 */
	String usage() {
		List<String> taken = this.parameters.stream().map(Parameter::describe).toList();
		return "%s takes %s".formatted(this.route, taken.isEmpty() ? "no arguments" : String.join(", ", taken));
	}

	/**
	 * Validate the arguments, and return the payload or null if there are no parameters.
	 * @param parameters the parameters, or untyped ones if they are unknown
	 * @param values a value for each parameter, or null if it is omitted
	 */
	@Nullable Json payload(List<Parameter> parameters, List<@Nullable Json> values, Validator validator) {
		// A channel's arguments are an array even if there is only one
		boolean alone = parameters.size() == 1 && !isChannel();
		// Only a shorter array selects the default values of Kotlin
		int length = values.size();
		while (!alone && length > 0 && values.get(length - 1) == null) {
			length--;
		}
		List<Json> arguments = new ArrayList<>();
		for (Parameter parameter : parameters) {
			Json value = values.get(parameter.index());
			if (value != null) {
				validator.validate(value, parameter.type(), parameter.label());
			}
			else {
				requireOmissible(parameter, !alone && parameter.index() < length);
			}
			arguments.add((value != null) ? value : Json.NULL);
		}
		return arguments.isEmpty() ? null : alone ? arguments.get(0) : Json.of(arguments.subList(0, length));
	}

	private void requireOmissible(Parameter parameter, boolean beforeOthers) {
		if (!parameter.type().isOptional() || parameter.type().isBinary()) {
			throw new UsageException("%s is missing; %s".formatted(parameter.label(), usage()));
		}
		if (beforeOthers && !parameter.type().isNullable()) {
			throw new UsageException(
					"%s can be omitted only together with all later arguments".formatted(parameter.label()));
		}
	}

	/**
	 * A value that a method takes.
	 *
	 * @param name the name, empty if the node does not report it
	 * @param index the position, from 0
	 * @param type the type
	 */
	record Parameter(String name, int index, Schema type) {

		/**
		 * Return the name for messages.
		 */
		String label() {
			return this.name.isEmpty() ? "argument " + (this.index + 1) : this.name;
		}

		String describe() {
			return (this.name.isEmpty() ? "" : this.name + ": ") + TypeNames.of(this.type);
		}

	}

}
