package io.rpcnet.internal.contract;

import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedMethod;

/**
 * Finds {@link JsonView} on a handler, or on the contract's method that it implements.
 *
 * @param handler the method of the service's class
 */
public record JsonViews(AnnotatedMethod handler) {

	public JsonViews(ContractMethod method, Class<?> service) {
		this(new AnnotatedMethod(method.handler(service)));
	}

	/** Return the view of the result, or null. */
	public @Nullable Class<?> ofResult() {
		return first(this.handler.getMethodAnnotation(JsonView.class));
	}

	/** Return the view of a parameter, or null. */
	public @Nullable Class<?> ofParameter(int position) {
		return first(this.handler.getMethodParameters()[position].getParameterAnnotation(JsonView.class));
	}

	private static @Nullable Class<?> first(@Nullable JsonView view) {
		return (view != null && view.value().length > 0) ? view.value()[0] : null;
	}

}
