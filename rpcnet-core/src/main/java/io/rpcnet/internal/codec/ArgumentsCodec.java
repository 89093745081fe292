package io.rpcnet.internal.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ObjectUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.Defaults;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ContractMethod.Parameter;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.KotlinDefaults;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.wire.ArgumentForm;

/**
 * Encodes and decodes the arguments of one method in one format. A single value is the
 * whole payload. Several values are an array, and so are the values before a stream, even
 * a single one.
 * <p>
 * It also decodes the other {@link ArgumentForm forms}, so that a parameter can be
 * appended to any method.
 */
public final class ArgumentsCodec {

	private static final Logger logger = LoggerFactory.getLogger(ArgumentsCodec.class);

	/** More than an empty list, or a list of one null, takes in CBOR and JSON. */
	private static final int SHORT_LIST_BYTES = 8;

	private static final byte CBOR_ARRAY_OF_ONE = (byte) 0x81;

	/** What stands for an absent argument of Spring Data, which is optional. */
	private static final Map<String, Object> EMPTY_FORMS = Map.of("org.springframework.data.domain.Pageable", Map.of(),
			"org.springframework.data.domain.PageRequest", Map.of(), "org.springframework.data.domain.Sort", List.of());

	private final Map<Integer, Object> defaults = new HashMap<>();

	private final AtomicBoolean warned = new AtomicBoolean();

	private final String route;

	private final List<Parameter> values;

	private final ArgumentForm form;

	private final @Nullable ValueCodec declared;

	/**
	 * Reads the first argument alone if the method has several, or else from an array.
	 */
	private final Lazy<Optional<ValueCodec>> other;

	private final boolean json;

	private final boolean firstIsList;

	private final boolean firstIsRaw;

	/** Whether the method returns before its request has been written. */
	private final boolean copiesRaw;

	private final boolean mayChange;

	ArgumentsCodec(ContractMethod method, PayloadCodec format) {
		List<Type> types = method.values().stream().map(Parameter::sentType).toList();
		Class<?> first = types.isEmpty() ? void.class : raw(types.get(0));
		boolean array = types.size() > 1 || (method.stream() != null && !types.isEmpty());
		this.route = method.route();
		this.values = method.values();
		this.firstIsRaw = PayloadCodecs.isRaw(first);
		this.copiesRaw = method.result().adapter() != null || method.interaction() == Interaction.FIRE_AND_FORGET;
		this.mayChange = !types.isEmpty() && (array || !ByteBuf.class.isAssignableFrom(first));
		this.form = array ? ArgumentForm.ARRAY : ArgumentForm.of(types.size(), this.firstIsRaw);
		this.declared = types.isEmpty() ? null : codec(types, array, format);
		this.other = new Lazy<>(() -> optionalCodec(types, !array, format));
		this.json = format.mimeType().equals(PayloadCodecs.JSON);
		Class<?> content = (first == Optional.class && types.get(0) instanceof ParameterizedType optional)
				? raw(optional.getActualTypeArguments()[0]) : first;
		this.firstIsList = array && method.stream() == null && !PayloadCodecs.isRaw(content)
				&& (content.isArray() || Iterable.class.isAssignableFrom(content));
		this.values.forEach((value) -> addDefault(value, format));
		// An application's own format must not be asked for codecs after startup
		if (!(format instanceof DefaultFormat) && !types.isEmpty()) {
			this.other.get();
		}
	}

	private void addDefault(Parameter parameter, PayloadCodec format) {
		Object empty = EMPTY_FORMS.get(raw(parameter.type()).getName());
		if (empty != null && format instanceof DefaultFormat standard) {
			try {
				this.defaults.computeIfAbsent(parameter.position(), (position) -> format.value(parameter.type())
					.decode(standard.with(PayloadNames.NONE).value(Object.class).encode(empty)));
			}
			catch (RpcException ex) {
				// A module of the application reads the type in its own form
			}
		}
	}

	// ResolvableType's cache has a lock, and this may run on an event loop
	private static Class<?> raw(Type type) {
		Type raw = (type instanceof ParameterizedType generic) ? generic.getRawType() : type;
		return (raw instanceof Class<?> known) ? known : Object[].class;
	}

	private ValueCodec codec(List<Type> types, boolean array, PayloadCodec format) {
		ValueCodec raw = RawCodec.ofArgument(types.get(0), this.copiesRaw);
		return array ? format.array(types) : (raw != null) ? raw : format.value(types.get(0));
	}

	private Optional<ValueCodec> optionalCodec(List<Type> types, boolean array, PayloadCodec format) {
		try {
			return Optional.of(codec(types, array, format));
		}
		catch (RuntimeException ex) {
			// Then no caller can send this form in this format
			return Optional.empty();
		}
	}

	/** Return how {@link #encode} carries the arguments. */
	public ArgumentForm form() {
		return this.form;
	}

	/**
	 * Return whether the caller may change the values once it has passed them. It must
	 * leave a raw {@code ByteBuf} alone until the call has ended.
	 */
	public boolean mayChange() {
		return this.mayChange;
	}

	/** Return the codec of the method's own form, or null if it has no values. */
	@Nullable ValueCodec declared() {
		return this.declared;
	}

	/**
	 * Encode the values of a call's first payload. They still belong to the caller: a
	 * {@code ByteBuf} among them is retained for each call.
	 * @param arguments all arguments of the Java method, by position
	 * @return the payload, which the caller of this method releases; empty if the method
	 * has no values to send
	 * @throws RpcException with INTERNAL if a value cannot be encoded
	 */
	public ByteBuf encode(@Nullable Object[] arguments) {
		if (this.declared == null) {
			return Unpooled.EMPTY_BUFFER;
		}
		return this.declared
			.encode((this.form == ArgumentForm.ARRAY) ? pick(arguments) : arguments[this.values.get(0).position()]);
	}

	/**
	 * Like {@link #encode}, but the payload need not be released, and shares no bytes
	 * with the arguments.
	 */
	public ByteBuf encodeToKeep(@Nullable Object[] arguments) {
		return this.mayChange ? RawCodec.unpooled(encode(arguments)) : RawCodec.copied(encode(arguments));
	}

	private @Nullable Object[] pick(@Nullable Object[] arguments) {
		@Nullable Object[] picked = new Object[this.values.size()];
		for (int i = 0; i < picked.length; i++) {
			picked[i] = arguments[this.values.get(i).position()];
		}
		return picked;
	}

	/**
	 * Decode the values of a call's first payload into the arguments of the Java method.
	 * @param data the payload, which this method does not release. A {@code ByteBuf}
	 * argument made from it has its own reference
	 * @param sent how the caller has sent the arguments
	 * @param arguments the arguments to fill in, by position. An omissible one that was
	 * not sent becomes {@link KotlinDefaults#OMITTED}
	 * @throws RpcException with INVALID_ARGUMENT if the payload cannot be decoded
	 */
	public void decode(ByteBuf data, ArgumentForm sent, @Nullable Object[] arguments) {
		if (this.declared == null) {
			return;
		}
		checkRawBytes(sent);
		boolean array = this.form == ArgumentForm.ARRAY;
		ValueCodec alternative = hasOtherForm(data, sent) ? this.other.get().orElse(null) : null;
		int count = 0;
		if (alternative != null) {
			count = read(alternative.decode(data), !array, arguments);
		}
		else if (!sent.isWithoutArguments() || this.declared.readsEmpty()) {
			count = read(this.declared.decode(data), array, arguments);
		}
		for (int i = count; i < this.values.size(); i++) {
			Parameter missing = this.values.get(i);
			set(missing, missing.omissible() ? KotlinDefaults.OMITTED : Defaults.of(raw(missing.sentType())),
					arguments);
		}
	}

	/** Return the codec whose types describe a payload, or null if it is not decoded. */
	public @Nullable ValueCodec codecOf(ByteBuf data, ArgumentForm sent) {
		// Telling an untagged list from an array of arguments would decode the payload
		boolean alternative = this.declared != null && sent != ArgumentForm.UNKNOWN && hasOtherForm(data, sent);
		return alternative ? this.other.get().orElse(this.declared) : this.declared;
	}

	// No error, because a side that declares bytes may encode or decode them itself
	private void checkRawBytes(ArgumentForm sent) {
		if (sent == (this.firstIsRaw ? ArgumentForm.VALUE : ArgumentForm.BYTES)
				&& this.warned.compareAndSet(false, true)) {
			logger.warn(
					"A caller of '{}' {}. Declare the same type on both sides, unless the side with the bytes converts them itself",
					this.route,
					this.firstIsRaw
							? "sends an encoded value where this side declares raw bytes, so the handler gets the bytes of the encoding"
							: "sends raw bytes where this side declares another type, so the call fails or they are read as an encoded value");
		}
	}

	private boolean hasOtherForm(ByteBuf data, ArgumentForm sent) {
		return switch (sent) {
			case ARRAY -> this.form != ArgumentForm.ARRAY;
			case VALUE -> this.form == ArgumentForm.ARRAY;
			// Otherwise, the caller has encoded the array itself
			case BYTES -> this.form == ArgumentForm.ARRAY && this.firstIsRaw;
			case UNKNOWN -> this.firstIsList && mayBeList(data) && isList(data);
			case NONE, ITEM, DESCRIBED -> false;
		};
	}

	// Spares most calls a second decoding: the array is short, or has one element
	private static boolean mayBeList(ByteBuf data) {
		return data.readableBytes() <= SHORT_LIST_BYTES || data.getByte(data.readerIndex()) == CBOR_ARRAY_OF_ONE;
	}

	/**
	 * Return whether an array is the only argument of an untagged request. It is if it
	 * has too few elements for several arguments. One with more elements may come from a
	 * caller that has more parameters.
	 */
	private boolean isList(ByteBuf data) {
		try {
			ValueCodec single = this.other.get().orElseThrow();
			Object value = single.decode(data.slice());
			Object list = ObjectUtils.unwrapOptional(value);
			Object[] items = (list instanceof Collection<?> all) ? all.toArray() : ObjectUtils.toObjectArray(list);
			// In JSON, one element counts as the first argument, with the others omitted
			boolean tooShort = items.length < (this.json ? 1 : 2);
			// Arguments of other types only become elements by conversion
			return list != null && tooShort && (data.readableBytes() <= 2 || isSame(single.encode(value), data));
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	private static boolean isSame(ByteBuf encoded, ByteBuf data) {
		boolean same = encoded.equals(data);
		encoded.release();
		return same;
	}

	private int read(@Nullable Object decoded, boolean array, @Nullable Object[] arguments) {
		if (array && decoded instanceof Object[] read) {
			for (int i = 0; i < read.length; i++) {
				set(this.values.get(i), read[i], arguments);
			}
			return read.length;
		}
		set(this.values.get(0), decoded, arguments);
		return 1;
	}

	private void set(Parameter parameter, @Nullable Object sent, @Nullable Object[] arguments) {
		Object value = (sent != null) ? sent : this.defaults.get(parameter.position());
		if (value == null && parameter.required()) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The parameter %s must not be null or missing.".formatted(display(parameter)));
		}
		if (parameter.elements() != null && !parameter.elements().accepts(value)) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The parameter %s must not contain null.".formatted(display(parameter)));
		}
		arguments[parameter.position()] = value;
	}

	private static String display(Parameter parameter) {
		return (parameter.name() != null) ? "'" + parameter.name() + "'" : PayloadNames.name(parameter);
	}

}
