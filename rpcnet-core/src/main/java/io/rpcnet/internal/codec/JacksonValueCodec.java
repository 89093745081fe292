package io.rpcnet.internal.codec;

import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * Encodes and decodes a single value with Jackson.
 */
final class JacksonValueCodec extends JacksonCodec {

	private final ObjectWriter writer;

	private final ObjectReader reader;

	JacksonValueCodec(JacksonFormat format, JavaType type) {
		super(format, List.of(type), JacksonFormat.display(type));
		this.writer = format.writer(type);
		this.reader = reader(0);
	}

	@Override
	public ByteBuf encode(@Nullable Object value) {
		ByteBuf buffer = Unpooled.buffer(JacksonFormat.INITIAL_CAPACITY);
		try {
			this.writer.writeValue(JacksonFormat.output(buffer), value);
			return buffer;
		}
		catch (JacksonException ex) {
			throw this.failures.unwritable(named(ex));
		}
	}

	@Override
	public @Nullable Object decode(ByteBuf data) {
		if (!data.isReadable()) {
			throw this.failures.empty();
		}
		try (JsonParser parser = this.format.parser(data)) {
			return this.reader.readValue(parser);
		}
		// Jackson also throws exceptions of other types for unexpected input
		catch (RuntimeException ex) {
			throw this.failures.unreadable(this, (ex instanceof JacksonException known) ? named(known) : ex);
		}
		finally {
			this.renamed.check(data);
		}
	}

	private JacksonException named(JacksonException failure) {
		PayloadNames names = this.format.names();
		return names.parameters().isEmpty() ? failure : names.prepend(failure, this, 0);
	}

}
