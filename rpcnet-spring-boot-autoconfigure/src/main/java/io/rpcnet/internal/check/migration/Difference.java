package io.rpcnet.internal.check.migration;

import java.lang.reflect.Parameter;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.check.Finding;

/**
 * One way in which an RPC call differs from the same call over HTTP.
 *
 * @param scope the name of the contract, or {@link #APPLICATION}
 * @param key identifies it within the scope. Applications list it in
 * {@code rpcnet.warnings.ignore}, so it must not change
 * @param finding the sentence that describes it
 * @param replacement what to use instead
 * @param severity whether the application may start
 */
record Difference(String scope, String key, String finding, Replacement replacement, Finding.Severity severity) {

	/** The scope of what applies to all clients or controllers. */
	static final String APPLICATION = "application";

	Difference(String scope, String key, String finding, Replacement replacement) {
		this(scope, key, finding, replacement, replacement.severity());
	}

	static Difference lost(String scope, String key, String extension, Replacement replacement) {
		return new Difference(scope, key, StringUtils.capitalize(extension) + " does not apply to RPC calls",
				replacement);
	}

	static Difference unchecked(String scope, String key, String extension, Replacement replacement) {
		return new Difference(scope, key, "Cannot be checked: " + extension, replacement);
	}

	static Difference ofParameter(String scope, Parameter parameter, String kind, String finding,
			Replacement replacement) {
		String method = parameter.getDeclaringExecutable().getName();
		return new Difference(scope, String.join(".", method, parameter.getName(), kind),
				"The parameter '%s' of '%s' %s".formatted(parameter.getName(), method, finding), replacement);
	}

	/**
	 * Name an object by its class, without the suffix of a lambda or a generated
	 * subclass.
	 */
	static String keyOf(Object extension) {
		return ClassUtils.getShortName(extension.getClass());
	}

	/**
	 * Give each object its own key, also if several are lambdas or instances of one
	 * class.
	 */
	static Stream<String> keysOf(Stream<?> extensions) {
		Map<String, Long> counts = extensions.distinct()
			.collect(Collectors.groupingBy(Difference::keyOf, Collectors.counting()));
		return counts.entrySet()
			.stream()
			.flatMap((each) -> LongStream.rangeClosed(1, each.getValue())
				.mapToObj((number) -> (number == 1) ? each.getKey() : each.getKey() + "#" + number));
	}

	/** Reduce this to a warning, if ordinary code has it without a wrong result. */
	Difference warningIf(boolean ordinary) {
		return ordinary ? new Difference(this.scope, this.key, this.finding, this.replacement, Finding.Severity.WARNING)
				: this;
	}

	String subject() {
		return this.scope + "/" + this.key;
	}

	String text() {
		return "%s. %s.".formatted(this.finding, this.replacement.advice());
	}

}
