package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JacksonModule;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborScalars;
import io.rpcnet.internal.cbor.CborShape;
import io.rpcnet.internal.cbor.CborTuple;
import io.rpcnet.internal.cbor.CborValueCodec;
import io.rpcnet.internal.cbor.PlainShapeFinder;
import io.rpcnet.internal.codec.jackson.JacksonMappers;
import io.rpcnet.internal.lifecycle.Lazy;

/**
 * The CBOR format. Plain types are prepared without Jackson, so that startup does not
 * wait until all of Jackson is loaded. Jackson handles all other types, and unusual
 * payloads of plain ones.
 */
public record CborPayloadCodec(boolean knowsPlainTypes, Lazy<JacksonPayloadCodec> jackson,
		ApplicationJackson application) implements DefaultFormat {

	/**
	 * Create the format.
	 */
	public static CborPayloadCodec of(ApplicationJackson application) {
		// Any Jackson module may change how a type is written and read
		boolean plain = ServiceLoader.load(JacksonModule.class, ClassUtils.getDefaultClassLoader())
			.stream()
			.findAny()
			.isEmpty();
		// Finding modules reads files, which event loops must not do
		return new CborPayloadCodec(plain && !application.isCustomized(),
				new Lazy<>(
						() -> JacksonPayloadCodec.cbor(plain ? List.of() : JacksonMappers.findModules(), application)),
				application);
	}

	@Override
	public DefaultFormat with(PayloadNames names) {
		return new CborPayloadCodec(this.knowsPlainTypes, new Lazy<>(() -> this.jackson.get().with(names)),
				this.application);
	}

	@Override
	public String mimeType() {
		return PayloadCodecs.CBOR;
	}

	@Override
	public ValueCodec value(Type type) {
		CborShape shape = plain(type);
		return (shape != null) ? new CborValueCodec(shape, new Lazy<>(() -> this.jackson.get().ownValue(type)))
				: this.jackson.get().value(type);
	}

	@Override
	public ValueCodec array(List<Type> types) {
		List<CborShape> shapes = types.stream().map(this::plain).filter(Objects::nonNull).toList();
		return (shapes.size() == types.size())
				? new CborValueCodec(CborTuple.of(shapes), new Lazy<>(() -> this.jackson.get().ownArray(types)))
				: this.jackson.get().array(types);
	}

	private @Nullable CborShape plain(Type type) {
		return this.knowsPlainTypes ? PlainShapeFinder.find(type) : null;
	}

	@Override
	public void report(String route, Type type, @Nullable Class<?> view, boolean client, boolean sent) {
		PayloadListener listener = this.application.listener();
		if (listener != null && !PayloadCodecs.isRaw(type)
				&& !(type instanceof Class<?> raw && CborScalars.of(raw) != null)) {
			// Jackson has been loaded if any type so far was not plain
			listener.declared(
					new Payload(route, type, null, view, client, sent, this.knowsPlainTypes && !this.jackson.isMade(),
							this.application, () -> this.jackson.get().inspector()));
		}
	}

	@Override
	public void allowInAny(String contract, Class<?> message) {
		this.application.packedTypes().get().add(contract, message);
	}

	// An event loop would otherwise spend the time to load Jackson on the first payload
	@Override
	public void prepare() {
		this.jackson.get();
	}

}
