package io.rpcnet.internal.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

import io.rpcnet.internal.contract.ContractMethod.Parameter;

/**
 * What a contract declares about a payload, apart from its types.
 *
 * @param contract the name of the contract, or null if it is not known
 * @param parameters the parameters that the payload carries, in order; empty for a result
 */
record PayloadNames(@Nullable String contract, List<Parameter> parameters) {

	static final PayloadNames NONE = new PayloadNames(null, List.of());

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
