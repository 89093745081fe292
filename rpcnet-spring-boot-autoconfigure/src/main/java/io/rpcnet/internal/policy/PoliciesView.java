package io.rpcnet.internal.policy;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The {@code policies} view. Renaming a component breaks its readers.
 *
 * @param applied when the values were applied
 * @param rejection why the current properties are not applied, or null
 * @param needRestart the changed properties that a refresh does not apply
 * @param values the effective values
 * @param attached the number of attached workers, which have their own
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoliciesView(Instant applied, @Nullable String rejection, List<String> needRestart, List<Value> values,
		int attached) {

	/**
	 * One policy of one method.
	 *
	 * @param side whether this node calls, forwards or serves the method
	 * @param method the route
	 * @param policy the last part of the property's name
	 * @param value the value
	 * @param source the property or annotation that it comes from
	 */
	record Value(String side, String method, String policy, String value, String source) {
	}

}
