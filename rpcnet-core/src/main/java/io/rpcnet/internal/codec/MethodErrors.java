package io.rpcnet.internal.codec;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.rpcnet.InternalRpcException.EncodedDetails;
import io.rpcnet.RpcException;
import io.rpcnet.internal.codec.jackson.Projections;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.ErrorProperty;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Converts between the business errors of a method, declared or listed, and the
 * {@link RpcException} that carries them. Thread-safe.
 */
public final class MethodErrors {

	private static final Logger logger = LoggerFactory.getLogger(MethodErrors.class);

	/** How many exceptions of each class the server rebuilds, to check their values. */
	private static final int CHECKED = 8;

	private static final String KEEP_VALUES = "let each getter return its field unchanged, or exclude the property with @JsonIgnore";

	/** The rebuilt exceptions whose class disables suppressed exceptions. */
	private static final Map<Throwable, Boolean> unmarked = Collections.synchronizedMap(new WeakHashMap<>());

	private final List<DeclaredError> declared;

	private final List<DeclaredError> listed;

	private final List<DeclaredError> all;

	private final Map<Class<?>, DeclaredError> undeclared = new ConcurrentHashMap<>();

	private final DetailsCodec details;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	private final Map<String, AtomicInteger> checks = new ConcurrentHashMap<>();

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	private final Set<String> renamed = ConcurrentHashMap.newKeySet();

	/**
	 * Prepare the codecs of all properties.
	 * @throws FailureAnalyzedException if a property cannot be sent as JSON
	 */
	MethodErrors(ContractMethod method, ListedErrors listed, DetailsCodec details) {
		this.declared = method.errors();
		this.listed = listed.of(method);
		this.all = Stream.concat(this.declared.stream(), this.listed.stream()).toList();
		this.details = details;
		for (DeclaredError error : this.all) {
			error.properties().forEach((property) -> prepare(error, property, method.route()));
		}
	}

	private void prepare(DeclaredError error, ErrorProperty property, String route) {
		if (property.type() instanceof Class<?> type && Projections.isProjection(type)) {
			StartupWarning.LOST_PROPERTY.reportFor(error.exception().getName(), logger,
					"The property '{}' of {} arrives as a proxy of its interface, which never equals an enum constant. "
							+ "Declare the enum as its type, or compare the values of its getters",
					property.name(), error.exception().getName());
		}
		try {
			this.details.require(property.type());
		}
		catch (IllegalArgumentException ex) {
			String problem = "its property '%s' cannot be sent. %s".formatted(property.name(),
					StringUtils.trimTrailingCharacter(String.valueOf(ex.getMessage()), '.'));
			throw this.listed.contains(error) ? ListedErrors.unusable(error, problem)
					: DeclaredError.unusable(error.exception(), route, problem);
		}
	}

	/** Return the declared and the listed errors, which callers rebuild. */
	public List<DeclaredError> all() {
		return this.all;
	}

	public DetailsCodec details() {
		return this.details;
	}

	/**
	 * Convert an exception of a handler. Runs its getters.
	 * @return the failure to send, or null if the method does not declare the exception
	 */
	public @Nullable RpcException encode(Throwable thrown) {
		DeclaredError error = nearest(this.declared, thrown);
		return (error != null) ? encodeAndCheck(error, thrown) : null;
	}

	/**
	 * Convert an exception of a listed class. Runs its getters.
	 * @return the failure to send, or null if no such class is listed, or if the
	 * exception is sent as a nearer, annotated class
	 */
	public @Nullable RpcException encodeListed(Throwable thrown) {
		DeclaredError error = nearest(this.listed, thrown);
		if (error == null) {
			return null;
		}
		Class<?> annotated = isRebuilt(thrown) ? null : undeclaredClass(thrown);
		return (annotated == null || annotated.isAssignableFrom(error.exception())) ? encodeAndCheck(error, thrown)
				: null;
	}

	private static @Nullable DeclaredError nearest(List<DeclaredError> errors, Throwable thrown) {
		for (DeclaredError error : errors) {
			if (error.exception().isInstance(thrown)) {
				return error;
			}
		}
		return null;
	}

	/**
	 * Convert an exception that the method does not declare. Runs its getters.
	 * @return the failure to send, or null unless the exception is an unchecked business
	 * error
	 */
	public @Nullable RpcException encodeUndeclared(Throwable thrown) {
		Class<?> annotated = undeclaredClass(thrown);
		return (annotated != null)
				? encode(this.undeclared.computeIfAbsent(annotated, DeclaredError::withoutConstructors), thrown) : null;
	}

	private static @Nullable Class<?> undeclaredClass(Throwable thrown) {
		return (thrown instanceof RuntimeException) ? DeclaredError.annotatedClass(thrown.getClass()) : null;
	}

	/** Serialize the details of an exception, so that their lazy parts are loaded. */
	public void load(Throwable thrown) {
		try {
			if (encode(thrown) == null && encodeListed(thrown) == null && encodeUndeclared(thrown) == null
					&& thrown instanceof RpcException known) {
				this.details.json(known);
			}
		}
		catch (RuntimeException ex) {
			// Reported when the error is sent
		}
	}

	private RpcException encodeAndCheck(DeclaredError error, Throwable thrown) {
		RpcException sent = encode(error, thrown);
		check(error, sent);
		return sent;
	}

	private RpcException encode(DeclaredError error, Throwable thrown) {
		return error.toFailure(thrown, details(error, thrown), null);
	}

	private EncodedDetails details(DeclaredError error, Throwable thrown) {
		try {
			return this.details.encoded(json(error, thrown));
		}
		catch (RuntimeException ex) {
			return new FailedDetails(ex);
		}
	}

	/** Return whether an exception of a handler is sent as a business error. */
	public boolean isBusinessError(Throwable thrown) {
		return nearest(this.all, thrown) != null || undeclaredClass(thrown) != null;
	}

	/** Return whether the method declares an error type. Listed types count. */
	public boolean declares(String type) {
		return this.all.stream().anyMatch((error) -> error.type().equals(type));
	}

	/** Return whether a typed client has created an exception from a business error. */
	public static boolean isRebuilt(Throwable thrown) {
		return Stream.of(thrown.getSuppressed())
			.anyMatch((sent) -> sent instanceof RpcException call && call.isBusinessError())
				|| (DeclaredError.annotatedClass(thrown.getClass()) != null && unmarked.containsKey(thrown));
	}

	/** Warn if callers will get other values than those that are sent. */
	private void check(DeclaredError error, RpcException sent) {
		AtomicInteger count = this.checks.computeIfAbsent(error.type(), (type) -> new AtomicInteger());
		if (error.properties().isEmpty() || count.get() >= CHECKED || count.getAndIncrement() >= CHECKED) {
			return;
		}
		try {
			Map<String, @Nullable Object> values = values(error, sent);
			List<String> changed = changed(error, error.create(sent.getMessage(), values), values);
			if (!changed.isEmpty() && this.reported.add(error.type())) {
				logger.warn("Callers receive {} with other values for the properties {} than it was thrown with: {}",
						error.exception().getName(), changed, KEEP_VALUES);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// The caller gets an RpcException with this failure attached
			logger.debug("Cannot rebuild {}", error.exception().getName(), Printable.thrown(ex));
		}
	}

	private List<String> changed(DeclaredError error, Throwable rebuilt, Map<String, @Nullable Object> values) {
		return error.properties()
			.stream()
			.filter((property) -> values.containsKey(property.name())
					&& !property.has(rebuilt, values.get(property.name()))
					&& !this.details.write(property.type(), property.get(rebuilt))
						.equals(this.details.write(property.type(), values.get(property.name()))))
			.map(ErrorProperty::name)
			.toList();
	}

	// The name of a property is a Java identifier, which needs no escaping
	private String json(DeclaredError error, Throwable thrown) {
		return error.properties()
			.stream()
			.map((property) -> '"' + property.name() + "\":"
					+ this.details.write(property.type(), property.get(thrown)))
			.collect(Collectors.joining(",", "{", "}"));
	}

	/**
	 * Convert the failure of a call. Never throws.
	 * @return the declared exception, or the same failure if it is another error or
	 * cannot be rebuilt
	 */
	public Throwable decode(Throwable failure) {
		if (failure instanceof RpcException sent && sent.isBusinessError()) {
			for (DeclaredError error : this.all) {
				if (error.type().equals(sent.type())) {
					return rebuild(error, sent);
				}
			}
		}
		return failure;
	}

	private Throwable rebuild(DeclaredError error, RpcException sent) {
		try {
			String message = error.type().equals(sent.getMessage()) ? null : sent.getMessage();
			Throwable rebuilt = error.create(message, values(error, sent));
			if (message != null && !message.equals(rebuilt.getMessage())) {
				this.warnings.warn("{} has another message than the server has sent: {}", error.exception().getName(),
						"add a constructor with a 'message' parameter and one for each property");
			}
			// Shows the request id in stack traces
			rebuilt.addSuppressed(sent);
			if (rebuilt.getSuppressed().length == 0) {
				unmarked.put(rebuilt, true);
			}
			return rebuilt;
		}
		catch (RuntimeException | LinkageError ex) {
			this.warnings.warn("{} cannot be rebuilt, so its callers get an RpcException: {}",
					error.exception().getName(), "see the suppressed exception for the reason");
			sent.addSuppressed(new IllegalStateException("Cannot rebuild " + error.exception().getName(), ex));
			return sent;
		}
	}

	private Map<String, @Nullable Object> values(DeclaredError error, RpcException sent) {
		Map<String, @Nullable Object> values = new HashMap<>();
		if (!error.properties().isEmpty()) {
			// Default values in place of dropped details would look like real data
			String all = this.details.json(sent);
			Assert.state(all != null, "The server has sent no details");
			Map<String, String> fields = WireErrors.fields(all);
			for (ErrorProperty property : error.properties()) {
				String json = fields.get(property.name());
				if (json != null) {
					values.put(property.name(), this.details.read(property.type(), json));
				}
			}
			if (values.size() < error.properties().size() && values.size() < fields.size()) {
				checkRenaming(error, fields);
			}
		}
		return values;
	}

	// A server sends every property, even if it is null
	private void checkRenaming(DeclaredError error, Map<String, String> received) {
		List<ErrorProperty> missing = error.properties()
			.stream()
			.filter((each) -> !received.containsKey(each.name()))
			.toList();
		Map<String, String> unknown = new LinkedHashMap<>(received);
		error.properties().forEach((each) -> unknown.remove(each.name()));
		String problem = "The received %s lacks %s and has the unknown properties %s. If a property was renamed, its value is lost: restore the name"
			.formatted(error.exception().getName(), missing.stream().map(ErrorProperty::name).toList(),
					Printable.text(unknown.keySet()));
		if (this.renamed.add(error.type())) {
			logger.warn("{}", problem);
		}
		for (ErrorProperty property : missing) {
			if (property.type() instanceof Class<?> type && type.isPrimitive()) {
				String kind = (type == boolean.class) ? "true|false" : (type == char.class) ? "\".\"" : "-?\\d.*";
				Assert.state(unknown.values().stream().noneMatch((json) -> json.matches(kind)), problem);
			}
		}
	}

	/** Fails when the error is sent, which is then sent without details. */
	private record FailedDetails(RuntimeException cause) implements EncodedDetails {

		@Override
		public String json() {
			throw this.cause;
		}

		@Override
		public Object read(Class<?> type) {
			throw new IllegalArgumentException("Cannot serialize the details of the error.", this.cause);
		}

	}

}
