package io.rpcnet.internal.codec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.rpcnet.InternalRpcException;
import io.rpcnet.RpcException;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.ErrorProperty;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Converts between the business errors that a method declares and the
 * {@link RpcException} that carries them. Thread-safe.
 */
public final class MethodErrors {

	private final List<DeclaredError> declared;

	private final DetailsCodec details;

	/**
	 * Prepare the codecs of all properties.
	 * @throws FailureAnalyzedException if a property cannot be sent as JSON
	 */
	MethodErrors(ContractMethod method, DetailsCodec details) {
		this.declared = method.errors();
		this.details = details;
		this.declared.forEach((error) -> error.properties().forEach((property) -> {
			try {
				details.require(property.type());
			}
			catch (IllegalArgumentException ex) {
				throw DeclaredError.unusable(error.exception(), method.route(),
						"its property '%s' cannot be sent. %s".formatted(property.name(),
								StringUtils.trimTrailingCharacter(String.valueOf(ex.getMessage()), '.')));
			}
		}));
	}

	public DetailsCodec details() {
		return this.details;
	}

	/**
	 * Convert an exception of a handler. Runs its getters, which may throw.
	 * @return the failure to send, or null if the method does not declare the exception
	 */
	public @Nullable RpcException encode(Throwable thrown) {
		for (DeclaredError error : this.declared) {
			if (error.exception().isInstance(thrown)) {
				String message = Objects.requireNonNullElse(thrown.getMessage(), error.type());
				return InternalRpcException.with(
						new RpcException(error.status(), message, error.type(), false, null, thrown),
						this.details.encoded(json(error, thrown)), true);
			}
		}
		return null;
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
			for (DeclaredError error : this.declared) {
				if (error.type().equals(sent.type())) {
					return rebuild(error, sent);
				}
			}
		}
		return failure;
	}

	private Throwable rebuild(DeclaredError error, RpcException sent) {
		try {
			Throwable rebuilt = error.create(error.type().equals(sent.getMessage()) ? null : sent.getMessage(),
					values(error, sent));
			// Shows the request id in stack traces
			rebuilt.addSuppressed(sent);
			return rebuilt;
		}
		catch (RuntimeException | LinkageError ex) {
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
		}
		return values;
	}

}
