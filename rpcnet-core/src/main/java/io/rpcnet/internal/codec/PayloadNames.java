package io.rpcnet.internal.codec;

import java.util.List;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ContractMethod.Parameter;
import io.rpcnet.internal.contract.JsonViews;

/**
 * What a contract declares about a payload, apart from its types.
 *
 * @param method the method, or null if it is not known
 * @param client whether this side calls the method
 * @param parameters the parameters that the payload carries, in order; empty for a result
 * @param result whether the payload is a result or one of its items
 * @param views returns the {@code @JsonView} of each value in the payload by its index,
 * or null
 */
record PayloadNames(@Nullable ContractMethod method, boolean client, List<Parameter> parameters, boolean result,
		IntFunction<@Nullable Class<?>> views) {

	static final PayloadNames NONE = new PayloadNames(null, false, List.of(), true, (index) -> null);

	static PayloadNames ofArguments(ContractMethod method, @Nullable JsonViews views) {
		return new PayloadNames(method, views == null, method.values(), false,
				(index) -> (views != null) ? views.ofParameter(method.values().get(index).position()) : null);
	}

	static PayloadNames ofItem(ContractMethod method, ContractMethod.Stream stream, @Nullable JsonViews views) {
		return new PayloadNames(method, views == null, List.of(), false,
				(index) -> (views != null) ? views.ofParameter(stream.position()) : null);
	}

	static PayloadNames ofResult(ContractMethod method, @Nullable JsonViews views) {
		return new PayloadNames(method, views == null, List.of(), true,
				(index) -> (views != null) ? views.ofResult() : null);
	}

	@Nullable String contract() {
		return (this.method != null) ? this.method.service() : null;
	}

	/** Return the route for a message. The details of errors belong to any route. */
	String route() {
		return (this.method != null) ? this.method.route() : "*";
	}

	/** Return whether this side writes the payload. */
	boolean isSent() {
		return this.client != this.result;
	}

	boolean isBuiltIn() {
		return this.method != null && Contract.isBuiltIn(this.method.service());
	}

	/**
	 * Add a parameter to the path of a failure, by its name if it has one.
	 */
	JacksonException prepend(JacksonException failure, Object values, int index) {
		return (index < this.parameters.size()) ? failure.prependPath(values, name(this.parameters.get(index)))
				: failure.prependPath(values, index);
	}

	/**
	 * Return the name of a parameter, or else its position.
	 */
	static String name(Parameter parameter) {
		return (parameter.name() != null) ? parameter.name() : Integer.toString(parameter.position());
	}

	boolean isOmissible(int index) {
		return index < this.parameters.size() && this.parameters.get(index).omissible();
	}

}
