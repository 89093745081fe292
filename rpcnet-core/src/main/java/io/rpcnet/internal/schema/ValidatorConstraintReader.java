package io.rpcnet.internal.schema;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import jakarta.validation.GroupSequence;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.CascadableDescriptor;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.ContainerDescriptor;
import jakarta.validation.metadata.ContainerElementTypeDescriptor;
import jakarta.validation.metadata.ElementDescriptor;
import jakarta.validation.metadata.MethodDescriptor;
import jakarta.validation.metadata.PropertyDescriptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ObjectUtils;

import io.rpcnet.internal.contract.Validators;

/**
 * Reads constraints from the metadata of the application's {@link Validator}, which also
 * covers inherited and composed constraints and XML mappings.
 *
 * @param service the class that declares the constraints of parameters
 */
record ValidatorConstraintReader(Validator validator, Class<?> service) implements ConstraintReader {

	private static final Logger logger = LoggerFactory.getLogger(ValidatorConstraintReader.class);

	private static final Set<String> NOT_ATTRIBUTES = Set.of("message", "groups", "payload", "validationAppliesTo");

	private static final String COMPOSITION = "org.hibernate.validator.constraints.ConstraintComposition";

	static ConstraintReader of(Class<?> contract, Class<?> service, ObjectProvider<Validator> validators) {
		Validator found = Validators.find(validators);
		Validator validator = (found != null) ? Validators.withStreams(found, service) : null;
		return (validator != null) ? new ValidatorConstraintReader(validator,
				(Validators.problem(validator, service) != null) ? contract : service) : NONE;
	}

	@Override
	public Constraints ofParameter(Method handler, int position) {
		return read(this.service, (bean) -> {
			MethodDescriptor method = bean.getConstraintsForMethod(handler.getName(), handler.getParameterTypes());
			return (method != null) ? method.getParameterDescriptors().get(position) : null;
		});
	}

	@Override
	public Constraints ofProperty(Class<?> owner, String name) {
		return read(owner, (bean) -> bean.getConstraintsForProperty(name));
	}

	@Override
	public List<Constraint> ofClass(Class<?> type, Set<String> described) {
		return ofClass(type, described, new HashSet<>()).toList();
	}

	private Stream<Constraint> ofClass(Class<?> type, Set<String> described, Set<Class<?>> visited) {
		List<PropertyDescriptor> others = new ArrayList<>();
		Constraints own = !visited.add(type) ? Constraints.NONE : read(type, (bean) -> {
			others.addAll(bean.getConstrainedProperties());
			return bean;
		});
		others.removeIf((property) -> described.contains(property.getPropertyName()));
		return Stream.concat(own.declared().stream(), others.stream()
			.flatMap((property) -> all(property, visited).map((found) -> found.on(property.getPropertyName()))));
	}

	private <E extends ElementDescriptor & CascadableDescriptor & ContainerDescriptor> Stream<Constraint> all(E element,
			Set<Class<?>> visited) {
		return Stream
			.of(read(element).declared().stream(),
					element.isCascaded() ? ofClass(element.getElementClass(), Set.of(), visited)
							: Stream.<Constraint>empty(),
					element.getConstrainedContainerElementTypes().stream().flatMap((content) -> all(content, visited)))
			.flatMap(Function.identity());
	}

	private Constraints read(Class<?> type, Function<BeanDescriptor, @Nullable ElementDescriptor> selector) {
		try {
			ElementDescriptor element = selector.apply(this.validator.getConstraintsForClass(type));
			return (element != null) ? read(element) : Constraints.NONE;
		}
		catch (ValidationException ex) {
			// Startup or calls report it, and the rest of the description is still useful
			logger.debug("Cannot read the constraints of {}", type, ex);
			return Constraints.NONE;
		}
	}

	private static Constraints read(ElementDescriptor element) {
		List<Constraint> declared = element.getConstraintDescriptors()
			.stream()
			.flatMap(ValidatorConstraintReader::flatten)
			.toList();
		Constraints content = (element instanceof ContainerDescriptor container)
				? container.getConstrainedContainerElementTypes()
					.stream()
					.filter(ValidatorConstraintReader::isValue)
					.findFirst()
					.map(ValidatorConstraintReader::read)
					.orElse(null)
				: null;
		return new Constraints(declared,
				(element instanceof CascadableDescriptor value && value.isCascaded()) ? conversions(value) : null,
				content);
	}

	private static Map<String, SortedSet<String>> conversions(CascadableDescriptor value) {
		Map<String, SortedSet<String>> conversions = new TreeMap<>();
		value.getGroupConversions()
			.forEach((conversion) -> expand(conversion.getTo(),
					conversions.computeIfAbsent(conversion.getFrom().getSimpleName(), (from) -> new TreeSet<>())));
		return conversions;
	}

	private static boolean isValue(ContainerElementTypeDescriptor element) {
		// Hibernate Validator omits the class if only the element's own elements have
		// constraints. Such an element is a container, which cannot be a key in JSON.
		Class<?> container = element.getContainerClass();
		return container == null || !Map.class.isAssignableFrom(container)
				|| !Integer.valueOf(0).equals(element.getTypeArgumentIndex());
	}

	private static Stream<Constraint> flatten(ConstraintDescriptor<?> descriptor) {
		Class<? extends Annotation> type = descriptor.getAnnotation().annotationType();
		// The parts of a @ConstraintComposition may be alternatives
		if (MergedAnnotations.from(type).isPresent(COMPOSITION)) {
			return Stream.of(constraint(descriptor, type));
		}
		Stream<Constraint> parts = descriptor.getComposingConstraints()
			.stream()
			.flatMap(ValidatorConstraintReader::flatten);
		if (descriptor.getConstraintValidatorClasses().isEmpty()) {
			return parts;
		}
		Stream<Constraint> own = Stream.of(constraint(descriptor, type));
		return isStandard(type) ? own : Stream.concat(own, parts);
	}

	private static Constraint constraint(ConstraintDescriptor<?> descriptor, Class<? extends Annotation> type) {
		SortedMap<String, String> attributes = new TreeMap<>();
		descriptor.getAttributes().forEach((name, value) -> {
			if (!NOT_ATTRIBUTES.contains(name)
					&& !ObjectUtils.nullSafeEquals(value, AnnotationUtils.getDefaultValue(type, name))) {
				attributes.put(name, (value instanceof Class<?> other) ? other.getSimpleName()
						: ObjectUtils.nullSafeToString(value));
			}
		});
		SortedSet<String> groups = new TreeSet<>();
		descriptor.getGroups().forEach((group) -> groups.add(group.getSimpleName()));
		return new Constraint(type.getSimpleName(), isStandard(type), attributes, groups);
	}

	private static boolean isStandard(Class<?> annotation) {
		return Set.of("jakarta.validation.constraints", "org.hibernate.validator.constraints")
			.contains(annotation.getPackageName());
	}

	@Override
	public SortedSet<String> expand(Class<?>[] groups) {
		SortedSet<String> names = new TreeSet<>();
		Arrays.stream(groups).forEach((group) -> expand(group, names));
		return names;
	}

	private static void expand(Class<?> group, Set<String> names) {
		if (names.add(group.getSimpleName())) {
			GroupSequence sequence = group.getAnnotation(GroupSequence.class);
			Arrays.stream((sequence != null) ? sequence.value() : group.getInterfaces())
				.forEach((included) -> expand(included, names));
		}
	}

}
