package io.rpcnet.internal.server.route;

import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.expression.StandardBeanExpressionResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.format.support.DefaultFormattingConversionService;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.service.HandlerProperties;

/**
 * Assembles the validation and the default values of arguments, from the beans that the
 * application's controllers use.
 *
 * @param beans provides the validator and the conversions, and evaluates expressions
 */
public record ArgumentChecksFactory(ConfigurableBeanFactory beans) {

	/**
	 * Give each method of the application its checks.
	 * @throws FailureAnalyzedException if a constraint is invalid
	 */
	public void install(RouteTable routes, HandlerProperties properties) {
		for (Contract contract : routes.contracts()) {
			RequestParameter.install(contract, routes, this::defaultValue);
			if (ValidatedMethod.VALIDATION_PRESENT) {
				ArgumentValidator.install(contract, routes, properties.validateArguments(),
						this.beans.getBeanProvider(Validator.class));
			}
		}
	}

	// Each call gets its own value, which may be mutable or depend on the time
	private Supplier<@Nullable Object> defaultValue(String text, MethodParameter parameter) {
		Lazy<ConversionService> conversions = new Lazy<>(this::conversions);
		BeanExpressionResolver expressions = Objects.requireNonNullElseGet(this.beans.getBeanExpressionResolver(),
				StandardBeanExpressionResolver::new);
		TypeDescriptor type = new TypeDescriptor(parameter);
		return () -> {
			try {
				Object value = expressions.evaluate(this.beans.resolveEmbeddedValue(text),
						new BeanExpressionContext(this.beans, null));
				return conversions.get().convert(value, type);
			}
			catch (RuntimeException ex) {
				throw new IllegalStateException(
						"The 'defaultValue' of the parameter '%s' cannot be used. Correct it, or declare a Converter bean for its type"
							.formatted(parameter.getParameter().getName()),
						ex);
			}
		};
	}

	private ConversionService conversions() {
		return Stream.of("mvcConversionService", "webFluxConversionService")
			.filter(this.beans::containsBean)
			.findFirst()
			.map((name) -> this.beans.getBean(name, ConversionService.class))
			.orElseGet(DefaultFormattingConversionService::new);
	}

}
