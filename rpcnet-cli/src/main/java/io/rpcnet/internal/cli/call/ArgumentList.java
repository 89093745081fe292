package io.rpcnet.internal.cli.call;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cli.json.Json;
import io.rpcnet.cli.schema.Validator;
import io.rpcnet.internal.cli.call.Method.Parameter;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Combines the arguments of a call into its first payload.
 *
 * @param method the method
 * @param parameters the method's parameters
 */
record ArgumentList(Method method, List<Parameter> parameters) {

	/**
	 * Validate the arguments, and return the payload or null if there are no parameters.
	 * @param values a value for each parameter, or null if it is omitted
	 */
	@Nullable Json payload(List<@Nullable Json> values, Validator validator) {
		// A channel's arguments are an array even if there is only one
		boolean alone = this.parameters.size() == 1 && !this.method.isChannel();
		// Only a shorter array selects the default values of Kotlin
		int length = values.size();
		while (!alone && length > 0 && values.get(length - 1) == null) {
			length--;
		}
		List<Json> arguments = new ArrayList<>();
		for (Parameter parameter : this.parameters) {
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
			throw new UsageException("%s is missing; %s".formatted(parameter.label(), this.method.usage()));
		}
		if (beforeOthers && !parameter.type().isNullable()) {
			throw new UsageException(
					"%s can be omitted only together with all later arguments".formatted(parameter.label()));
		}
	}

}
