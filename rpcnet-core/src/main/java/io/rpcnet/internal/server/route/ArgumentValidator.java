package io.rpcnet.internal.server.route;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.StreamSupport;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.validation.beanvalidation.MethodValidationAdapter;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.KotlinDefaults;
import io.rpcnet.internal.contract.StreamItem;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.internal.contract.Validators;

/**
 * Validates the arguments of one method as Spring MVC does for a controller. Requires
 * Jakarta Validation, which is optional.
 * <p>
 * Spring's proxy of a {@code @Validated} service applies the constraints of the
 * parameters itself. It does not validate the items of a stream, or a parameter with
 * {@code @Validated}.
 */
final class ArgumentValidator {

	private static final String ADVICE = "Declare constraints on the parameters of the contract, and remove them from the service class";

	private final MethodValidationAdapter validator;

	private final Class<?>[] groups;

	/** Null if the method has no constraints to apply. */
	private final @Nullable MethodConstraints constraints;

	/** The parameters that a controller validates during data binding, by position. */
	private final Map<Integer, ItemValidator> bound = new LinkedHashMap<>();

	/** Null unless the stream parameter itself asks for validation. */
	private final @Nullable ItemValidator items;

	/** Null unless the type argument of the stream parameter has constraints. */
	private final @Nullable MethodConstraints elements;

	private ArgumentValidator(Validator validator, ContractMethod method, ValidatedMethod validated,
			@Nullable MethodConstraints declared) {
		this.validator = new MethodValidationAdapter(validator);
		this.groups = validated.groups();
		this.constraints = (declared != null && declared.hasAny() && !validated.bySpring()) ? declared : null;
		ContractMethod.Stream stream = method.stream();
		this.items = (stream != null && validated.itemGroups() != null) ? new ItemValidator(validator,
				validated.handler().getParameters()[stream.position()].getName(), validated.itemGroups()) : null;
		this.elements = (stream != null && declared != null && declared.constrainsElements(stream.position()))
				? declared : null;
	}

	/**
	 * Give the methods of a contract their validators.
	 * @param byDefault whether a service without {@code @Validated} is validated
	 * @throws FailureAnalyzedException if invalid constraints would fail every call
	 */
	static void install(Contract contract, RouteTable routes, boolean byDefault, ObjectProvider<Validator> validators) {
		Class<?> type = routes.serviceType(contract);
		ValidatedMethod first = ValidatedMethod.of(contract.methods().get(0), type, byDefault);
		Validator found = (first != null) ? Validators.find(validators) : null;
		if (first == null || found == null) {
			return;
		}
		Validator validator = first.bySpring() ? found : Validators.withStreams(found, type);
		String problem = Validators.problem(validator, type);
		boolean misplaced = problem != null && Validators.problem(validator, contract.type()) == null;
		if (problem != null && first.bySpring()) {
			throw new FailureAnalyzedException(
					"Every call to %s would fail, because its constraints are invalid. %s".formatted(type.getName(),
							problem),
					misplaced ? ADVICE + "."
							: "Remove @Validated from the service class: RpcNet validates its arguments without it.");
		}

		routes.methods(contract).forEach((target) -> {
			ContractMethod method = target.contractMethod();
			ValidatedMethod validated = Objects.requireNonNull(ValidatedMethod.of(method, type, byDefault));
			MethodConstraints declared = (problem != null)
					? MethodConstraints.ofContract(validator, contract.type(), method.javaMethod())
					: MethodConstraints.of(validator, routes.service(contract), method.javaMethod());
			if (problem != null
					&& !(isCovered(validated.handler(), declared) && isCovered(method.javaMethod(), declared))) {
				target.ignoreConstraints(problem.replaceAll("\\s+", " ") + " " + (misplaced ? ADVICE
						: "Correct the constraint, or register a ValueExtractor for its container"));
			}
			ArgumentValidator created = new ArgumentValidator(validator, method, validated, declared);
			if (byDefault) {
				MethodParameter[] parameters = new AnnotatedMethod(validated.handler()).getMethodParameters();
				method.values()
					.forEach((value) -> created.bind(found, parameters[value.position()],
							declared != null && declared.cascades(value.position())));
			}
			if (created.constraints != null || created.items != null || created.elements != null
					|| !created.bound.isEmpty()) {
				target.validate(created);
			}
		});
	}

	private static boolean isCovered(Method method, @Nullable MethodConstraints applied) {
		return ((applied != null) ? MethodConstraints.annotations(applied.method()) : Set.of())
			.containsAll(MethodConstraints.annotations(method));
	}

	private void bind(Validator validator, MethodParameter parameter, boolean cascaded) {
		Class<?>[] own = ValidatedMethod.groupsOf(parameter);
		if ((own != null) ? own.length > 0 || !cascaded : !cascaded && parameter.hasParameterAnnotation(Valid.class)) {
			this.bound.put(parameter.getParameterIndex(), new ItemValidator(validator,
					parameter.getParameter().getName(), (own != null) ? own : this.groups));
		}
	}

	/**
	 * Validate the arguments of a call, except those that get a default value of Kotlin.
	 * @throws ConstraintViolationException if one is invalid
	 */
	void validate(@Nullable Object[] arguments) {
		if (this.constraints != null) {
			validate(this.constraints, sent(arguments),
					(position) -> position < 0 || arguments[position] != KotlinDefaults.OMITTED);
		}
		this.bound.forEach((position, parameter) -> parameter.validate(arguments[position]));
	}

	private static @Nullable Object[] sent(@Nullable Object[] arguments) {
		@Nullable Object[] sent = arguments.clone();
		for (int i = 0; i < sent.length; i++) {
			sent[i] = (sent[i] != KotlinDefaults.OMITTED) ? sent[i] : null;
		}
		return sent;
	}

	private void validateItem(Object item, int stream, @Nullable Object[] arguments) {
		if (this.items != null) {
			this.items.validate(item);
		}
		if (this.elements != null) {
			// Only a cross-parameter validator needs the other arguments again
			@Nullable Object[] withItem = new Object[arguments.length];
			if (this.elements.hasCrossParameterConstraints()) {
				withItem = sent(arguments);
			}
			withItem[stream] = new StreamItem<>(item);
			validate(this.elements, withItem, (position) -> position == stream);
		}
	}

	private void validate(MethodConstraints declared, @Nullable Object[] arguments, IntPredicate relevant) {
		Set<ConstraintViolation<?>> violations = new HashSet<>(this.validator
			.invokeValidatorForArguments(declared.target(), declared.method(), arguments, this.groups));
		violations.removeIf((violation) -> !relevant.test(position(violation)));
		if (!violations.isEmpty()) {
			throw new InvalidArgumentException(null, violations);
		}
	}

	/** Return the position of the invalid parameter, or -1 if there is no single one. */
	private static int position(ConstraintViolation<?> violation) {
		return StreamSupport.stream(violation.getPropertyPath().spliterator(), false)
			.filter((node) -> node.getKind() == ElementKind.PARAMETER)
			.mapToInt((node) -> node.as(Path.ParameterNode.class).getParameterIndex())
			.findFirst()
			.orElse(-1);
	}

	/** Return the stream for the handler, which fails at the first invalid item. */
	Flux<Object> validate(Flux<Object> stream, int position, @Nullable Object[] arguments) {
		return (this.items != null || this.elements != null)
				? stream.doOnNext((item) -> validateItem(item, position, arguments)) : stream;
	}

}
