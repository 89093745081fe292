package io.rpcnet.internal.schema;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads validation constraints. Jakarta Validation is optional, so its types are not part
 * of this interface.
 */
interface ConstraintReader {

	/** The reader for a service that is not validated. */
	ConstraintReader NONE = new ConstraintReader() {
	};

	/**
	 * Return the constraints of a parameter.
	 * @param handler the method of the service's class
	 */
	default Constraints ofParameter(Method handler, int position) {
		return Constraints.NONE;
	}

	/**
	 * Return the constraints of a property.
	 * @param name the name of the property in Java
	 */
	default Constraints ofProperty(Class<?> owner, String name) {
		return Constraints.NONE;
	}

	/**
	 * Return the class-level constraints of a type, and those of the properties that are
	 * not in its schema, such as an {@code @AssertTrue} method or an unwrapped value.
	 * @param described the Java names of the properties in its schema
	 */
	default List<Constraint> ofClass(Class<?> type, Set<String> described) {
		return List.of();
	}

	/**
	 * Return the simple names of the given groups, and of the groups that they include.
	 */
	default SortedSet<String> expand(Class<?>[] groups) {
		return new TreeSet<>();
	}

}
