package io.rpcnet.internal.contract;

import java.util.stream.Stream;

import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;

/**
 * Finds the application's validator. Requires Jakarta Validation, which is optional.
 */
public final class Validators {

	private Validators() {
	}

	/** Return the primary validator, or else the first one, or null if there is none. */
	public static @Nullable Validator find(ObjectProvider<Validator> validators) {
		return Stream.concat(Stream.ofNullable(validators.getIfUnique()), validators.orderedStream())
			.filter(Validators::hasProvider)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return a validator for a class, which supports {@link StreamItem} if that may help.
	 */
	public static Validator withStreams(Validator validator, Class<?> type) {
		return (problem(validator, type) != null && validator instanceof ValidatorFactory factory)
				? factory.usingContext().addValueExtractor(StreamItem.Extractor.INSTANCE).getValidator() : validator;
	}

	// @EnableWebMvc declares a validator even if no provider is on the classpath
	private static boolean hasProvider(Validator validator) {
		return !(validator instanceof SpringValidatorAdapter adapter) || adapter.supports(Object.class);
	}

	/**
	 * Return why a validator rejects the constraints of a class, or null if it does not.
	 */
	public static @Nullable String problem(Validator validator, Class<?> type) {
		try {
			validator.getConstraintsForClass(type);
			return null;
		}
		catch (ValidationException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

}
