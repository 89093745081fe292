package io.rpcnet.internal.contract;

import java.lang.reflect.AnnotatedElement;
import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcNonBlocking;

/**
 * The declarations that contradict {@link RpcNonBlocking}. Refers to annotations by name,
 * because an application may not have them on the classpath.
 *
 * @param method a method that is declared not to block
 * @param service the class of its service
 * @param place the class or method that has the annotation
 */
record BlockingDeclarations(ContractMethod method, Class<?> service, String place) {

	private static final String DATABASE = "may wait for the database";

	/**
	 * Check the method.
	 * @throws FailureAnalyzedException if another declaration makes it block
	 */
	void requireNone() {
		reject("org.springframework.transaction.annotation.Transactional", DATABASE);
		reject("jakarta.transaction.Transactional", DATABASE);
		reject(Retryable.class.getName(), "sleeps between attempts");
		if (!"REJECT".equals(find(ConcurrencyLimit.class.getName()).getValue("policy").orElse("").toString())) {
			reject(ConcurrencyLimit.class.getName(), "waits for a permit");
		}
		if (this.method.stream() != null && this.method.result().style() == ResultStyle.PLAIN) {
			throw failure("it must wait for the items of its stream parameter before it returns");
		}
	}

	private MergedAnnotation<?> find(String annotation) {
		return Stream.of(this.method.handler(this.service), this.method.javaMethod(), this.service)
			.map((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).get(annotation))
			.filter(MergedAnnotation::isPresent)
			.findFirst()
			.orElse(MergedAnnotation.missing());
	}

	private void reject(String annotation, String effect) {
		if (find(annotation).getSource() instanceof AnnotatedElement source) {
			throw failure("@%s on %s %s".formatted(ClassUtils.getShortName(annotation),
					NonBlockingMethods.describe(source), effect));
		}
	}

	private FailureAnalyzedException failure(String reason) {
		return new FailureAnalyzedException(
				"'%s' would block an event loop: @RpcNonBlocking on %s applies to it, but %s."
					.formatted(this.method.route(), this.place, reason),
				"Remove @RpcNonBlocking, so that the method runs on a handler thread. If other methods "
						+ "of the service never block, annotate only those.");
	}

}
