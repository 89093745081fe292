package io.rpcnet.internal.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * What messages about a payload call it.
 *
 * @param contract the name of the contract, or null if it is not known
 * @param parameters the names of the parameters that the payload carries, in order; empty
 * for a result
 */
record PayloadNames(@Nullable String contract, List<String> parameters) {

	static final PayloadNames NONE = new PayloadNames(null, List.of());

	/**
	 * Add a parameter to the path of a failure, by its name if it has one.
	 */
	JacksonException prepend(JacksonException failure, Object values, int index) {
		return (index < this.parameters.size()) ? failure.prependPath(values, this.parameters.get(index))
				: failure.prependPath(values, index);
	}

}
