package io.rpcnet.internal.contract;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.Nullness;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcMethod;
import io.rpcnet.internal.contract.ContractMethod.Parameter;
import io.rpcnet.internal.contract.ContractMethod.Result;
import io.rpcnet.internal.contract.ContractMethod.Stream;

/**
 * Reads a method's signature, or reports why the method cannot be called remotely.
 */
final class SignatureReader {

	/** RSocket stores the length of a route in one byte. */
	private static final int MAX_ROUTE_BYTES = 255;

	private static final int MAX_DEPTH = 20;

	/**
	 * The names that the Kotlin compiler gives to functions with a value class in their
	 * signature.
	 */
	private static final Pattern MANGLED_NAME = Pattern.compile(".+-[A-Za-z0-9_-]{7}");

	private static final boolean coroutinesPresent = ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt",
			SignatureReader.class.getClassLoader());

	private static final ReactiveAdapterRegistry adapters = ReactiveAdapterRegistry.getSharedInstance();

	private final Class<?> type;

	private final Class<?> serviceType;

	private final Method method;

	private final String route;

	private final List<Parameter> values = new ArrayList<>();

	private @Nullable Stream stream;

	private final boolean suspending;

	private final boolean hasDefaults;

	private int contextPosition = -1;

	private int callerPosition = -1;

	SignatureReader(Class<?> type, String route, Method method, Class<?> serviceType) {
		this.type = type;
		this.serviceType = serviceType;
		this.method = method;
		this.route = route;
		this.suspending = KotlinDetector.isSuspendingFunction(method);
		this.hasDefaults = KotlinDefaults.find(method) != null;
	}

	ContractMethod read() {
		rejectIf(this.route.getBytes(StandardCharsets.UTF_8).length > MAX_ROUTE_BYTES,
				"its route is longer than 255 bytes", "Shorten the name of the contract or of the method.");
		rejectUnknownKotlin();
		int parameters = this.method.getParameterCount() - (this.suspending ? 1 : 0);
		for (int position = 0; position < parameters; position++) {
			readParameter(position);
		}
		Result result = this.suspending
				? suspended(ResolvableType.forMethodParameter(this.method, parameters, this.type).getGeneric(0))
				: result(ResolvableType.forMethodReturnType(this.method, this.type));
		RpcMethod annotation = this.method.getAnnotation(RpcMethod.class);
		return new ContractMethod(this.route, this.method, interaction(result, annotation), result,
				List.copyOf(this.values), this.stream, this.contextPosition, this.callerPosition,
				annotation != null && annotation.idempotent(), timeout(annotation),
				DeclaredError.of(this.type, this.method, this.route));
	}

	private void rejectUnknownKotlin() {
		rejectIf(MANGLED_NAME.matcher(this.method.getName()).matches(),
				"Kotlin's compiler renamed it because of a value class in its signature",
				"Use the type that the value class wraps.");
		if (!coroutinesPresent && (this.suspending || isFlow(this.method.getReturnType())
				|| Arrays.stream(this.method.getParameterTypes()).anyMatch(SignatureReader::isFlow))) {
			throw rejected("it is a suspend function or uses a Flow, which requires Kotlin's bridge to Reactor",
					"Add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor.");
		}
	}

	private static boolean isFlow(Class<?> raw) {
		return raw.getName().startsWith("kotlinx.coroutines.flow.");
	}

	private void readParameter(int position) {
		ResolvableType parameter = ResolvableType.forMethodParameter(this.method, position, this.type);
		ReactiveAdapter adapter = adapters.getAdapter(parameter.toClass());
		if (parameter.toClass() == RpcContext.class) {
			rejectIf(this.contextPosition >= 0, "it has more than one RpcContext",
					"Keep only one of these parameters.");
			this.contextPosition = position;
		}
		else if (Principal.class.isAssignableFrom(parameter.toClass())) {
			rejectIf(this.callerPosition >= 0, "it has more than one parameter for the caller",
					"Keep only one of these parameters.");
			this.callerPosition = position;
		}
		else if (adapter != null && adapter.isMultiValue() && !isSubtype(parameter.toClass(), adapter)) {
			rejectIf(this.stream != null, "it has more than one stream as a parameter", "Merge them into one.");
			this.stream = new Stream(position, concrete(parameter.getGeneric(0), "the items of parameter " + position),
					adapter, hasKotlinTypes() ? KotlinElements.of(this.method, position, true) : null);
		}
		else {
			readValue(position, parameter);
		}
	}

	private void readValue(int position, ResolvableType parameter) {
		Class<?> raw = parameter.toClass();
		if (isUnsupported(raw) || adapters.getAdapter(raw) != null) {
			throw rejected("parameter %d is a %s".formatted(position, raw.getSimpleName()),
					"Declare the plain value, or a Flux of values as the last parameter.");
		}
		rejectIf(this.stream != null, "a value follows its stream parameter",
				"Make the stream the last parameter: the values before it are sent first.");
		java.lang.reflect.Parameter declared = this.method.getParameters()[position];
		boolean required = isRequired(declared);
		// Only kotlin-reflect reports which parameters have a default value. It is
		// present if a parameter of Kotlin is required
		boolean omissible = this.hasDefaults && (!required || MethodParameter.forParameter(declared).isOptional());
		this.values.add(new Parameter(position, concrete(parameter, "parameter " + position), name(position), required,
				omissible, hasKotlinTypes() ? KotlinElements.of(this.method, position, false) : null));
	}

	// A module of contracts is often compiled without -parameters,
	// unlike a Boot application
	private @Nullable String name(int position) {
		java.lang.reflect.Parameter parameter = this.method.getParameters()[position];
		if (!parameter.isNamePresent()) {
			parameter = BridgeMethodResolver.getMostSpecificMethod(this.method, this.serviceType)
				.getParameters()[position];
		}
		return parameter.isNamePresent() ? parameter.getName() : null;
	}

	private boolean isRequired(java.lang.reflect.Parameter parameter) {
		return parameter.getType().isPrimitive() ? hasKotlinTypes()
				: Contract.showsNullness(this.method.getDeclaringClass())
						&& Nullness.forParameter(parameter) == Nullness.NON_NULL;
	}

	private boolean hasKotlinTypes() {
		return KotlinDetector.isKotlinReflectPresent() && KotlinDetector.isKotlinType(this.method.getDeclaringClass());
	}

	private Result result(ResolvableType returned) {
		Class<?> raw = returned.toClass();
		ReactiveAdapter adapter = adapters.getAdapter(raw);
		if (isUnsupported(raw) || isSubtype(raw, adapter)) {
			throw rejected("it returns a %s".formatted(raw.getSimpleName()),
					"Return a Mono, a Flux, a CompletableFuture or the plain value.");
		}
		if (adapter == null) {
			return single(ResultStyle.PLAIN, null, returned);
		}
		if (adapter.isNoValue()) {
			return new Result(ResultStyle.REACTIVE, adapter, false, false, null, null);
		}
		if (adapter.isMultiValue()) {
			return new Result(ResultStyle.REACTIVE, adapter, true, false, type(returned.getGeneric(0)), nulls(true));
		}
		boolean future = CompletionStage.class.isAssignableFrom(raw);
		return single(future ? ResultStyle.FUTURE : ResultStyle.REACTIVE, adapter, returned.getGeneric(0));
	}

	private Result suspended(ResolvableType returned) {
		Class<?> raw = returned.toClass();
		ReactiveAdapter adapter = adapters.getAdapter(raw);
		if (adapter != null && adapter.isMultiValue() && isFlow(raw) && !isSubtype(raw, adapter)) {
			return new Result(ResultStyle.SUSPENDING, adapter, true, false, type(returned.getGeneric(0)), nulls(true));
		}
		if ("kotlin.Unit".equals(raw.getName())) {
			return new Result(ResultStyle.SUSPENDING, null, false, false, null, null);
		}
		return single(ResultStyle.SUSPENDING, null, returned);
	}

	private Result single(ResultStyle style, @Nullable ReactiveAdapter adapter, ResolvableType value) {
		boolean optional = value.toClass() == Optional.class;
		Type type = type(optional ? value.getGeneric(0) : value);
		return new Result(style, adapter, false, optional, type,
				(type != null && !optional) ? nulls(adapter != null) : null);
	}

	private @Nullable KotlinElements nulls(boolean published) {
		return hasKotlinTypes() ? KotlinElements.ofResults(this.method, published) : null;
	}

	private @Nullable Type type(ResolvableType result) {
		Class<?> raw = result.toClass();
		return (raw == void.class || raw == Void.class) ? null : concrete(result, "its result");
	}

	private Interaction interaction(Result result, @Nullable RpcMethod annotation) {
		if (annotation != null && annotation.oneway()) {
			rejectIf(result.type() != null || result.many() || this.stream != null,
					"it is declared oneway, but takes a stream or has a result",
					"Return void, Mono<Void> or CompletableFuture<Void> and declare plain values "
							+ "as parameters, or remove @RpcMethod(oneway = true).");
			return Interaction.FIRE_AND_FORGET;
		}
		if (this.stream != null) {
			return Interaction.REQUEST_CHANNEL;
		}
		return result.many() ? Interaction.REQUEST_STREAM : Interaction.REQUEST_RESPONSE;
	}

	private Type concrete(ResolvableType candidate, String what) {
		Type type = known(candidate);
		if (type == null) {
			throw rejected("the type of %s is not known: %s".formatted(what, candidate),
					"Use a concrete type instead of type variables, raw publishers and wildcards with 'super'.");
		}
		if (isUnsupported(candidate.toClass()) || adapters.getAdapter(candidate.toClass()) != null) {
			throw rejected("%s is itself a %s".formatted(what, candidate.toClass().getSimpleName()),
					"Use the type of the value itself.");
		}
		return type;
	}

	/**
	 * Replace the type variables and wildcards in a type by what the contract makes of
	 * them, or else by their bounds. The Kotlin compiler also turns {@code List<Shape>}
	 * into {@code List<? extends Shape>}, and {@code List<Any>} into {@code List<?>}.
	 * @return the type, or null if a part of it is not known
	 */
	static @Nullable Type known(ResolvableType candidate) {
		return known(candidate, 0);
	}

	private static @Nullable Type known(ResolvableType candidate, int depth) {
		if (isUnbounded(candidate.getType())) {
			return Object.class;
		}
		Class<?> raw = candidate.resolve();
		// The bound of a variable can contain the variable
		if (raw == null || depth > MAX_DEPTH || (depth > 0 && isLowerBound(candidate.getType()))) {
			return null;
		}
		if (candidate.isArray()) {
			Type component = known(candidate.getComponentType(), depth + 1);
			return (component instanceof Class<?> type) ? type.arrayType()
					: (component != null) ? new GenericArray(component) : null;
		}
		ResolvableType[] generics = candidate.getGenerics();
		ResolvableType[] arguments = new ResolvableType[generics.length];
		for (int i = 0; i < generics.length; i++) {
			Type argument = (isOfRawType(candidate, generics[i], raw) || isUnbounded(generics[i].getType()))
					? bound(raw.getTypeParameters()[i], depth + 1) : known(generics[i], depth + 1);
			if (argument == null) {
				return null;
			}
			arguments[i] = ResolvableType.forType(argument);
		}
		return (arguments.length > 0) ? ResolvableType.forClassWithGenerics(raw, arguments).getType() : raw;
	}

	private static @Nullable Type bound(TypeVariable<?> variable, int depth) {
		// A Class<?> would let callers load any class
		return (variable.getGenericDeclaration() != Class.class)
				? known(ResolvableType.forType(variable.getBounds()[0]), depth) : null;
	}

	private static boolean isUnbounded(Type type) {
		return type instanceof WildcardType wildcard && wildcard.getUpperBounds()[0] == Object.class
				&& Arrays.stream(wildcard.getLowerBounds()).allMatch(Object.class::equals);
	}

	// On its own, it is the result of a suspend function: Continuation<? super T>
	private static boolean isLowerBound(Type type) {
		return type instanceof WildcardType wildcard && wildcard.getLowerBounds().length > 0;
	}

	private static boolean isOfRawType(ResolvableType owner, ResolvableType argument, Class<?> raw) {
		return !(owner.getType() instanceof ParameterizedType) && argument.getType() instanceof TypeVariable<?> variable
				&& variable.getGenericDeclaration() == raw;
	}

	private @Nullable Duration timeout(@Nullable RpcMethod annotation) {
		if (annotation == null || annotation.timeout().isEmpty()) {
			return null;
		}
		if (annotation.timeout().equals("none")) {
			return ContractMethod.NO_TIMEOUT;
		}
		try {
			Duration timeout = DurationFormatterUtils.detectAndParse(annotation.timeout());
			Assert.isTrue(!timeout.isNegative() && !timeout.isZero(), "not positive");
			return timeout;
		}
		catch (IllegalArgumentException ex) {
			throw rejected("its timeout is '%s'".formatted(annotation.timeout()),
					"Use a positive duration, such as 500ms, 5s or PT1M, or 'none'.");
		}
	}

	private static boolean isSubtype(Class<?> raw, @Nullable ReactiveAdapter adapter) {
		return adapter != null && raw != adapter.getReactiveType() && raw != CompletableFuture.class;
	}

	private static boolean isUnsupported(Class<?> raw) {
		boolean foreignFuture = Future.class.isAssignableFrom(raw) && raw != CompletableFuture.class;
		return foreignFuture || BaseStream.class.isAssignableFrom(raw);
	}

	private void rejectIf(boolean condition, String reason, String action) {
		if (condition) {
			throw rejected(reason, action);
		}
	}

	private FailureAnalyzedException rejected(String reason, String action) {
		return new FailureAnalyzedException("The method %s cannot be called remotely as '%s': %s."
			.formatted(this.method.toGenericString(), this.route, reason), action);
	}

	/**
	 * An array whose elements have type parameters.
	 *
	 * @param getGenericComponentType the type of the elements
	 */
	private record GenericArray(Type getGenericComponentType) implements GenericArrayType {

		@Override
		public String toString() {
			return this.getGenericComponentType.getTypeName() + "[]";
		}

	}

}
