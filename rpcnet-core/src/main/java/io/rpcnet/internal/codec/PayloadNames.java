package io.rpcnet.internal.codec;

import java.util.List;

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
 * @param parameters the parameters that the payload carries, in order; empty for a result
 * or an item
 * @param result whether the payload is a result or one of its items
 * @param views the views of the handler, or null in a client
 */
record PayloadNames(@Nullable ContractMethod method, List<Parameter> parameters, boolean result,
		@Nullable JsonViews views) {

	static final PayloadNames NONE = new PayloadNames(null, List.of(), true, null);

	/** Return whether this side calls the method. */
	boolean client() {
		return this.method != null && this.views == null;
	}

	/**
	 * Return the {@code @JsonView} of the value with an index in the payload, or null.
	 */
	@Nullable Class<?> view(int index) {
		if (this.method == null || this.views == null) {
			return null;
		}
		if (this.result) {
			return this.views.ofResult();
		}
		ContractMethod.Stream stream = this.parameters.isEmpty() ? this.method.stream() : null;
		return this.views.ofParameter((stream != null) ? stream.position() : this.parameters.get(index).position());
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
		return client() != this.result;
	}

	/** Return whether the payload is a result, and not the details of an error. */
	boolean isResultOfMethod() {
		return this.method != null && this.result;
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
