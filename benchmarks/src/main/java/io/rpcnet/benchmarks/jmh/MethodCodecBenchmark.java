package io.rpcnet.benchmarks.jmh;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import io.rpcnet.benchmarks.echo.Echo;
import io.rpcnet.benchmarks.echo.EchoRecord;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.wire.ArgumentForm;

/**
 * A record of four fields in CBOR.
 *
 * @since 0.1.0
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class MethodCodecBenchmark {

	private final MethodCodec codec = codec();

	private final @Nullable Object[] arguments = { EchoRecord.SAMPLE };

	private final @Nullable Object[] decoded = new Object[1];

	private final ByteBuf encoded = encode();

	private static MethodCodec codec() {
		ContractMethod method = Contract.of(Echo.class)
			.methods()
			.stream()
			.filter((candidate) -> candidate.javaMethod().getName().equals("record"))
			.findFirst()
			.orElseThrow();
		return new MethodCodecs(method, PayloadCodecs.with(List.of())).preferred(PayloadCodecs.CBOR);
	}

	/**
	 * Write a record.
	 * @return the payload, on the heap
	 */
	@Benchmark
	public final ByteBuf encode() {
		return this.codec.arguments().encode(this.arguments);
	}

	/**
	 * Read a record.
	 * @return the record
	 */
	@Benchmark
	public @Nullable Object decode() {
		this.codec.arguments().decode(this.encoded.readerIndex(0), ArgumentForm.VALUE, this.decoded);
		return this.decoded[0];
	}

}
