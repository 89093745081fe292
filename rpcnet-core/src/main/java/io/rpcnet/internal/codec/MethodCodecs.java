package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.KotlinDetector;
import org.springframework.util.Assert;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.Printable;

/**
 * The formats in which one method can be called.
 * <p>
 * For an application's method, all formats except JSON are prepared at startup, and JSON
 * by the first call that uses it. For a built-in method, each default format is prepared
 * by the first call that uses it. With Kotlin's reflection, all formats are prepared at
 * startup: it reads files when Jackson inspects a type, and calls arrive on event loops.
 * <p>
 * A server also accepts the JSON form of protobuf messages. A client never chooses it: it
 * is slower, and not every server has it.
 */
public final class MethodCodecs {

	private final Map<String, Lazy<Preparation>> formats = new LinkedHashMap<>();

	private final Lazy<Preparation> strictJson;

	private final Lazy<Preparation> lenientJson;

	/** Null unless this is the server of a method with protobuf messages. */
	private final @Nullable Lazy<Preparation> messageJson;

	private final Lazy<MethodCodec> first;

	private final MethodErrors errors;

	private final @Nullable JsonViews views;

	/** Prepare the formats of a client's method that has no listed errors. */
	public MethodCodecs(ContractMethod method, List<PayloadCodec> codecs) {
		this(method, codecs, ListedErrors.NONE, null);
	}

	/**
	 * Prepare the formats of a method.
	 * @param method the method
	 * @param codecs the available formats, the preferred one first
	 * @param listed the errors that the application lists
	 * @param views the views of the handler, or null in a client
	 * @throws FailureAnalyzedException if none of them can represent the method's types
	 */
	public MethodCodecs(ContractMethod method, List<PayloadCodec> codecs, ListedErrors listed,
			@Nullable JsonViews views) {
		this.views = views;
		this.errors = new MethodErrors(method, listed, new DetailsCodec(codecs));
		codecs.forEach((codec) -> this.formats.put(codec.mimeType(), new Lazy<>(() -> prepare(method, codec))));
		this.first = new Lazy<>(() -> first(method));
		this.strictJson = new Lazy<>(() -> httpJson(method, codecs, LazyFormat::strict));
		this.lenientJson = new Lazy<>(() -> httpJson(method, codecs, LazyFormat::format));
		this.messageJson = (views != null && hasMessages(method)) ? new Lazy<>(() -> messageJson(method)) : null;
		if (views != null && PayloadCodecs.PROTOBUF_PRESENT) {
			allowInAny(method);
		}
		boolean builtIn = method.route().startsWith(Contract.BUILT_IN);
		if (!builtIn) {
			this.first.get();
		}
		for (PayloadCodec codec : codecs) {
			if (!mayWait(codec, builtIn)) {
				known(codec.mimeType());
			}
		}
		if (KotlinDetector.isKotlinReflectPresent() && !builtIn) {
			this.strictJson.get();
			this.lenientJson.get();
			if (this.messageJson != null) {
				this.messageJson.get();
			}
		}
		// An application's own format may have replaced CBOR
		for (PayloadCodec codec : codecs) {
			if (!builtIn && codec instanceof DefaultFormat format && known(codec.mimeType()) != null) {
				report(method, format);
				break;
			}
		}
	}

	private void allowInAny(ContractMethod method) {
		List<Type> types = new ArrayList<>(method.payloadTypes());
		this.errors.all().forEach((error) -> error.properties().forEach((each) -> types.add(each.type())));
		for (Type type : types) {
			if (PayloadCodecs.isMessage(type) && ProtobufTypes.obstacle((Class<?>) type) == null) {
				this.errors.details().format().allowInAny(method.service(), (Class<?>) type);
			}
		}
	}

	private void report(ContractMethod method, DefaultFormat format) {
		JsonViews views = this.views;
		boolean client = views == null;
		ObjIntConsumer<Type> input = (type, position) -> format.report(method.route(), type,
				(views != null) ? views.ofParameter(position) : null, client, client);
		method.values().forEach((value) -> input.accept(value.type(), value.position()));
		if (method.stream() != null) {
			input.accept(method.stream().type(), method.stream().position());
		}
		if (method.resultType() != null) {
			format.report(method.route(), method.resultType(), (views != null) ? views.ofResult() : null, client,
					!client);
		}
		for (DeclaredError error : this.errors.all()) {
			error.properties().forEach((each) -> format.report(method.route(), each.type(), null, client, !client));
		}
	}

	private Preparation prepare(ContractMethod method, PayloadCodec format) {
		try {
			return new Preparation(MethodCodec.of(method, format, this.errors, this.views), null);
		}
		catch (IllegalArgumentException ex) {
			return new Preparation(null, ex.getMessage());
		}
	}

	// An application's own format for JSON has no variants for HTTP
	private Preparation httpJson(ContractMethod method, List<PayloadCodec> codecs,
			Function<LazyFormat, Lazy<? extends DefaultFormat>> variant) {
		for (PayloadCodec codec : codecs) {
			if (codec instanceof LazyFormat json && variant.apply(json).get() instanceof JacksonPayloadCodec format) {
				return prepare(method, format.overHttp());
			}
		}
		return new Preparation(known(PayloadCodecs.JSON), null);
	}

	private static boolean hasMessages(ContractMethod method) {
		return PayloadCodecs.PROTOBUF_PRESENT && method.payloadTypes().stream().anyMatch(PayloadCodecs::isMessage);
	}

	// Always strict, because no typed client relies on leniency
	private Preparation messageJson(ContractMethod method) {
		DefaultFormat json = this.errors.details().format();
		return prepare(method, (json instanceof LazyFormat lazy) ? lazy.strict().get() : json);
	}

	private static boolean mayWait(PayloadCodec codec, boolean builtIn) {
		return !KotlinDetector.isKotlinReflectPresent()
				&& (codec instanceof LazyFormat || (builtIn && codec instanceof DefaultFormat));
	}

	/** Return the codec of errors, which is the same for all formats. */
	public MethodErrors errors() {
		return this.errors;
	}

	/**
	 * Log a warning if payloads of an application's method cannot be encoded or decoded.
	 * @param method the method
	 */
	public void check(ContractMethod method) {
		if (!method.route().startsWith(Contract.BUILT_IN)) {
			this.first.get().check(Side.SERVER, method.route());
		}
	}

	private MethodCodec first(ContractMethod method) {
		Map<String, List<String>> reasons = new LinkedHashMap<>();
		for (Map.Entry<String, Lazy<Preparation>> format : this.formats.entrySet()) {
			Preparation prepared = format.getValue().get();
			if (prepared.codec() != null) {
				return prepared.codec();
			}
			reasons.computeIfAbsent(String.valueOf(prepared.reason()), (key) -> new ArrayList<>()).add(format.getKey());
		}
		throw unrepresentable(method, reasons);
	}

	private static FailureAnalyzedException unrepresentable(ContractMethod method, Map<String, List<String>> reasons) {
		String description = reasons.entrySet()
			.stream()
			.map((reason) -> "%s: %s.".formatted(String.join(", ", reason.getValue()), reason.getKey()))
			.collect(Collectors.joining(System.lineSeparator()));
		return new FailureAnalyzedException(
				"The method %s cannot be called remotely as '%s': no payload format supports its types.%n%s"
					.formatted(method.javaMethod().toGenericString(), method.route(), description),
				"Use records, beans, enums, collections, sealed types and simple values, which are sent as CBOR or "
						+ "JSON. Or use only generated protobuf messages, or declare a PayloadCodec bean for your "
						+ "own format.");
	}

	/**
	 * Find the codec for a MIME type.
	 * @param mimeType the MIME type that a connection or a request names, in any case and
	 * with any parameters
	 * @return the codec, or null if the method cannot be called in this format. If all
	 * payloads of the method are raw, any MIME type finds one
	 * @throws RpcException with INVALID_ARGUMENT if the MIME type names a charset other
	 * than UTF-8, or if it is JSON and a protobuf message has no JSON form
	 */
	public @Nullable MethodCodec find(String mimeType) {
		MethodCodec codec = switch (mimeType) {
			case PayloadCodecs.STRICT_JSON -> this.strictJson.get().codec();
			case PayloadCodecs.LENIENT_JSON -> this.lenientJson.get().codec();
			default -> known(mimeType);
		};
		if (codec != null) {
			return codec;
		}
		return this.first.get().isFormatless() ? this.first.get() : named(mimeType);
	}

	private @Nullable MethodCodec named(String mimeType) {
		try {
			String format = PayloadCodecs.find(mimeType, this.formats.keySet());
			MethodCodec codec = (format != null) ? known(format) : null;
			if (codec != null || this.messageJson == null || !PayloadCodecs.JSON.equals(format)) {
				return codec;
			}
			Preparation json = this.messageJson.get();
			Assert.isTrue(json.codec() != null, () -> json.reason() + ".");
			return json.codec();
		}
		catch (IllegalArgumentException ex) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The data MIME type '%s' is not supported. %s".formatted(Printable.text(mimeType), ex.getMessage()),
					ex);
		}
	}

	private @Nullable MethodCodec known(String mimeType) {
		Lazy<Preparation> format = this.formats.get(mimeType);
		return (format != null) ? format.get().codec() : null;
	}

	/**
	 * Return the codec for the format in which to call the method.
	 * @param mimeType the MIME type of the format to use if it can represent the method
	 * @return the codec of that format, or else of the first one that can
	 */
	public MethodCodec preferred(String mimeType) {
		MethodCodec codec = known(mimeType);
		return (codec != null) ? codec : this.first.get();
	}

	/**
	 * Return the MIME types of the formats in which the method can be called.
	 * @return the types, sorted, at least one
	 */
	public Set<String> mimeTypes() {
		Set<String> usable = new TreeSet<>(this.formats.keySet());
		usable.removeIf((mimeType) -> known(mimeType) == null);
		if (this.messageJson != null && this.messageJson.get().codec() != null) {
			usable.add(PayloadCodecs.JSON);
		}
		return usable;
	}

	/**
	 * The outcome of preparing a format: a codec, or the reason why there is none.
	 *
	 * @param codec the codec, or null if the format cannot represent the method
	 * @param reason why it cannot, or null
	 */
	private record Preparation(@Nullable MethodCodec codec, @Nullable String reason) {

	}

}
