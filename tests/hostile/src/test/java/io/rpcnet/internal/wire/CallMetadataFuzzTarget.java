package io.rpcnet.internal.wire;

import java.util.Map;
import java.util.regex.Pattern;

import io.netty.buffer.Unpooled;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.fuzz.Cost;
import io.rpcnet.fuzz.FuzzTarget;

/**
 * Fuzzes the reader of call metadata.
 */
public final class CallMetadataFuzzTarget {

	private static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

	private CallMetadataFuzzTarget() {
	}

	/**
	 * Load all classes before the first input is timed.
	 */
	public static void fuzzerInitialize() {
		FuzzTarget.CALL_METADATA.replay();
	}

	/**
	 * Process an input.
	 * @param input composite metadata
	 */
	public static void fuzzerTestOneInput(byte[] input) {
		Cost.check(input, () -> decode(input));
	}

	private static void decode(byte[] input) {
		try {
			CallMetadata metadata = CallMetadata.decode(Unpooled.wrappedBuffer(input));
			if (!REQUEST_ID.matcher(metadata.requestId()).matches()) {
				throw new AssertionError("A request id that could forge a line of log");
			}
			if (metadata.version() < 0 || (metadata.remaining() != null && metadata.remaining().isNegative())) {
				throw new AssertionError("A negative version or time: " + metadata);
			}
			if (metadata.trace() != null && (!metadata.trace().isValid() || metadata.trace().flags() > 0xFF)) {
				throw new AssertionError("No trace: " + metadata);
			}
			checkSignature(metadata.signature(), metadata.parameters());
			if (metadata.voucher() != null) {
				check(Voucher.decode(metadata.voucher()));
			}
		}
		catch (RpcException ex) {
			if (ex.status() != RpcStatus.INVALID_ARGUMENT) {
				throw ex;
			}
		}
	}

	private static void checkSignature(long signature, String parameters) {
		RouteMetadata forwarded = new RouteMetadata("a.B.c", 1, null, false, ArgumentForm.ARRAY, signature, parameters);
		CallMetadata read = CallMetadata.decode(forwarded.encode("id", 1, Map.of()));
		if (read.signature() != signature || !read.parameters().equals(parameters)) {
			throw new AssertionError("A signature that changes when it is forwarded: " + signature + parameters);
		}
	}

	private static void check(Voucher voucher) {
		if (!Voucher.decode(voucher.encode()).equals(voucher)) {
			throw new AssertionError("A voucher that changes when it is encoded: " + voucher);
		}
	}

}
