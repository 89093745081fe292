package io.rpcnet.internal.codec.stream;

import java.io.InputStream;
import java.io.OutputStream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;

import io.rpcnet.internal.shaded.cbor.CBORFactory;
import io.rpcnet.internal.shaded.cbor.CBORFactoryBuilder;
import io.rpcnet.internal.shaded.cbor.CBORParser;

/**
 * Creates an {@link ExtendedCborGenerator}, and an {@link ExtendedCborParser}, which for
 * streams is a {@link LongTextCborParser}.
 */
public final class ExtendedCborFactory extends CBORFactory {

	public ExtendedCborFactory(CBORFactoryBuilder settings) {
		super(settings);
	}

	@Override
	protected JsonGenerator _createGenerator(ObjectWriteContext context, IOContext io, OutputStream out) {
		return new ExtendedCborGenerator(context, io, context.getStreamWriteFeatures(this._streamWriteFeatures),
				context.getFormatWriteFeatures(this._formatWriteFeatures), out);
	}

	@Override
	protected CBORParser _createParser(ObjectReadContext context, IOContext io, byte[] data, int offset, int length) {
		this._streamReadConstraints.validateDocumentLength(length);
		return new ExtendedCborParser(context, io, context.getStreamReadFeatures(this._streamReadFeatures),
				context.getFormatReadFeatures(this._formatReadFeatures),
				this._byteSymbolCanonicalizer.makeChildOrPlaceholder(this._factoryFeatures), null, data, offset,
				offset + length);
	}

	@Override
	protected CBORParser _createParser(ObjectReadContext context, IOContext io, InputStream in) {
		int features = context.getStreamReadFeatures(this._streamReadFeatures);
		int cborFeatures = context.getFormatReadFeatures(this._formatReadFeatures);
		ByteQuadsCanonicalizer names = this._byteSymbolCanonicalizer.makeChildOrPlaceholder(this._factoryFeatures);
		return (in instanceof PartialCborParser.Input input)
				? new PartialCborParser(context, io, features, cborFeatures, names, input)
				: new LongTextCborParser(context, io, features, cborFeatures, names, in);
	}

}
