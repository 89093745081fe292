package io.rpcnet.internal.server.route;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.StreamSupport;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import jakarta.validation.metadata.MethodDescriptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.KotlinDefaults;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.internal.contract.Validators;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Validates the arguments of one method as Spring MVC does for a controller. Requires
 * Jakarta Validation, which is optional.
 * <p>
 * Spring's proxy of a {@code @Validated} service applies the constraints of the
 * parameters itself. It does not validate the items of a stream, or a parameter with
 * {@code @Validated}.
 */
final class ArgumentValidator {

	// Logging configurations refer to this name
	private static final Logger logger = LoggerFactory.getLogger("io.rpcnet.internal.server.ArgumentValidator");

	private static final String ADVICE = "Declare constraints and @Valid on the parameters of the contract, and remove them from the service class";

	private final Validator validator;

	private final ContractMethod method;

	private final Class<?>[] groups;

	/** The object whose class has the constraints, or null if there are none to apply. */
	private final @Nullable Object constrained;

	private final Map<Integer, ItemValidator> grouped = new LinkedHashMap<>();

	private final @Nullable ItemValidator items;

	private ArgumentValidator(Validator validator, ContractMethod method, ValidatedMethod validated,
			@Nullable Object service) {
		this.validator = validator;
		this.method = method;
		this.groups = validated.groups();
		this.constrained = (service != null && !validated.bySpring()
				&& isConstrained(validator, service, method.javaMethod())) ? service : null;
		ContractMethod.Stream stream = method.stream();
		this.items = (stream != null && validated.itemGroups() != null) ? new ItemValidator(validator,
				validated.handler().getParameters()[stream.position()].getName(), validated.itemGroups()) : null;
	}

	/**
	 * Give the methods of a contract their validators.
	 * @throws FailureAnalyzedException if invalid constraints would fail every call
	 */
	static void install(Contract contract, RouteTable routes, BeanFactory beans) {
		Class<?> type = routes.serviceType(contract);
		ValidatedMethod first = ValidatedMethod.of(contract.methods().get(0), type, beans);
		Validator validator = (first != null) ? Validators.find(beans) : null;
		if (first == null || validator == null) {
			return;
		}
		Object service = hasValidConstraints(validator, type, first.bySpring()) ? routes.service(contract)
				: standIn(validator, contract.type());
		routes.methods(contract).forEach((target) -> {
			ContractMethod method = target.contractMethod();
			ValidatedMethod validated = Objects.requireNonNull(ValidatedMethod.of(method, type, beans));
			ArgumentValidator created = new ArgumentValidator(validator, method, validated, service);
			if (ValidatedMethod.isEnabled(beans)) {
				created.addGroupedParameters(new AnnotatedMethod(validated.handler()));
			}
			if (created.constrained != null || created.items != null || !created.grouped.isEmpty()) {
				target.validate(created);
			}
		});
	}

	private static boolean hasValidConstraints(Validator validator, Class<?> service, boolean bySpring) {
		String problem = Validators.problem(validator, service);
		if (problem != null && bySpring) {
			throw new FailureAnalyzedException("Every call to %s would fail, because its constraints are invalid. %s"
				.formatted(service.getName(), problem), ADVICE + ".");
		}
		if (problem != null) {
			StartupWarning.IGNORED_CONSTRAINT.reportFor(service.getName(), logger,
					"The constraints in {} are not applied to RPC calls. {} {}", service.getName(), problem, ADVICE);
		}
		return problem == null;
	}

	// One misplaced constraint makes the validator reject the whole class
	private static @Nullable Object standIn(Validator validator, Class<?> contract) {
		if (!contract.isInterface() || contract.isSealed() || Validators.problem(validator, contract) != null) {
			return null;
		}
		return Proxy.newProxyInstance(contract.getClassLoader(), new Class<?>[] { contract },
				(proxy, method, arguments) -> method.invoke(contract, arguments));
	}

	private static boolean isConstrained(Validator validator, Object service, Method method) {
		MethodDescriptor constraints = validator.getConstraintsForClass(service.getClass())
			.getConstraintsForMethod(method.getName(), method.getParameterTypes());
		return constraints != null && constraints.hasConstrainedParameters();
	}

	private void addGroupedParameters(AnnotatedMethod handler) {
		for (ContractMethod.Parameter value : this.method.values()) {
			MethodParameter parameter = handler.getMethodParameters()[value.position()];
			Validated validated = parameter.getParameterAnnotation(Validated.class);
			if (validated != null && (validated.value().length > 0 || !parameter.hasParameterAnnotation(Valid.class))) {
				this.grouped.put(value.position(),
						new ItemValidator(this.validator, parameter.getParameter().getName(), validated.value()));
			}
		}
	}

	/**
	 * Validate the arguments of a call, except those that get a default value of Kotlin.
	 * @throws ConstraintViolationException if one is invalid
	 */
	void validate(@Nullable Object[] arguments) {
		if (this.constrained != null) {
			@Nullable Object[] sent = arguments.clone();
			for (int i = 0; i < sent.length; i++) {
				sent[i] = (sent[i] != KotlinDefaults.OMITTED) ? sent[i] : null;
			}
			Set<ConstraintViolation<?>> violations = new HashSet<>(this.validator.forExecutables()
				.validateParameters(this.constrained, this.method.javaMethod(), sent, this.groups));
			violations.removeIf((violation) -> isOfOmitted(violation, arguments));
			if (!violations.isEmpty()) {
				throw new InvalidArgumentException(null, violations);
			}
		}
		this.grouped.forEach((position, parameter) -> parameter.validate(arguments[position]));
	}

	private static boolean isOfOmitted(ConstraintViolation<?> violation, @Nullable Object[] arguments) {
		return StreamSupport.stream(violation.getPropertyPath().spliterator(), false)
			.anyMatch((node) -> node.getKind() == ElementKind.PARAMETER
					&& arguments[node.as(Path.ParameterNode.class).getParameterIndex()] == KotlinDefaults.OMITTED);
	}

	/** Return the stream for the handler, which fails at the first invalid item. */
	Flux<Object> validate(Flux<Object> stream) {
		return (this.items != null) ? stream.doOnNext(this.items::validate) : stream;
	}

}
