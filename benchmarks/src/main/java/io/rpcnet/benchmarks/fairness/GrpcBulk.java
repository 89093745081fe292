package io.rpcnet.benchmarks.fairness;

import java.util.function.IntConsumer;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Int32Value;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

import io.rpcnet.benchmarks.echo.EchoRecord;
import io.rpcnet.benchmarks.echo.EchoServer;
import io.rpcnet.benchmarks.echo.GrpcCalls;
import io.rpcnet.benchmarks.echo.GrpcClient;
import io.rpcnet.benchmarks.echo.GrpcEcho;
import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;

/**
 * Boot's gRPC starter, which has to be allowed messages over 4 MiB.
 */
final class GrpcBulk implements EchoServer, BulkClient {

	private static final int MAX_MESSAGE = 65 * 1024 * 1024;

	private static final MethodDescriptor<Int32Value, BytesValue> DOWNLOAD = MethodDescriptor
		.newBuilder(ProtoUtils.marshaller(Int32Value.getDefaultInstance()),
				ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
		.setType(MethodType.UNARY)
		.setFullMethodName("benchmarks.Bulk/download")
		.build();

	private static final MethodDescriptor<BytesValue, Int32Value> UPLOAD = MethodDescriptor
		.newBuilder(ProtoUtils.marshaller(BytesValue.getDefaultInstance()),
				ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
		.setType(MethodType.UNARY)
		.setFullMethodName("benchmarks.Bulk/upload")
		.build();

	private static final MethodDescriptor<Int32Value, EchoRecord> READ = MethodDescriptor
		.newBuilder(ProtoUtils.marshaller(Int32Value.getDefaultInstance()), new GrpcEcho.RecordMarshaller())
		.setType(MethodType.SERVER_STREAMING)
		.setFullMethodName("benchmarks.Bulk/read")
		.build();

	private static final MethodDescriptor<EchoRecord, Int32Value> WRITE = MethodDescriptor
		.newBuilder(new GrpcEcho.RecordMarshaller(), ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
		.setType(MethodType.CLIENT_STREAMING)
		.setFullMethodName("benchmarks.Bulk/write")
		.build();

	private final boolean direct;

	private @Nullable Channel channel;

	GrpcBulk(boolean direct) {
		this.direct = direct;
	}

	@Override
	public int start(Certificates certificates) {
		return BootApplications
			.start(this.direct ? DirectApplication.class : Application.class, certificates,
					"--spring.grpc.server.address=127.0.0.1", "--spring.grpc.server.port=0",
					"--spring.grpc.server.ssl.bundle=node", "--spring.grpc.server.ssl.client-auth=require",
					"--spring.grpc.server.observation.enabled=false")
			.getBean(GrpcServerLifecycle.class)
			.getPort();
	}

	@Override
	public void connect(int port, Certificates certificates) {
		this.channel = new GrpcClient(this.direct).channel(port, certificates);
	}

	private <Q, A> void call(MethodDescriptor<Q, A> method, Q request, StreamObserver<A> answer) {
		ClientCalls.asyncUnaryCall(newCall(method), request, answer);
	}

	private <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method) {
		if (this.channel == null) {
			throw new IllegalStateException("not connected");
		}
		return this.channel.newCall(method, CallOptions.DEFAULT.withMaxInboundMessageSize(MAX_MESSAGE));
	}

	@Override
	public void record(EchoRecord value, Completion completion) {
		call(GrpcEcho.RECORD, value, new GrpcCalls.Single<>(completion, (answer) -> answer));
	}

	@Override
	public void download(int bytes, Completion completion) {
		call(DOWNLOAD, Int32Value.of(bytes), new GrpcCalls.Single<>(completion, (answer) -> answer.getValue().size()));
	}

	@Override
	public void upload(byte[] bytes, Completion completion) {
		call(UPLOAD, BytesValue.of(UnsafeByteOperations.unsafeWrap(bytes)),
				new GrpcCalls.Single<>(completion, Int32Value::getValue));
	}

	@Override
	public void read(int records, Completion completion) {
		ClientCalls.asyncServerStreamingCall(newCall(READ), Int32Value.of(records), new Counter(completion::succeeded) {

			@Override
			public void onError(Throwable failure) {
				completion.failed(failure);
			}

		});
	}

	@Override
	public void write(int records, Completion completion) {
		ClientCalls.asyncClientStreamingCall(newCall(WRITE),
				new Upstream(records, new GrpcCalls.Single<>(completion, Int32Value::getValue)));
	}

	private static class Counter implements StreamObserver<EchoRecord> {

		private final IntConsumer end;

		private int came;

		Counter(IntConsumer end) {
			this.end = end;
		}

		@Override
		public void onNext(EchoRecord value) {
			this.came++;
		}

		@Override
		public void onError(Throwable failure) {
			// The call is over
		}

		@Override
		public void onCompleted() {
			this.end.accept(this.came);
		}

	}

	private record Upstream(int records,
			StreamObserver<Int32Value> answer) implements ClientResponseObserver<EchoRecord, Int32Value> {

		@Override
		public void beforeStart(ClientCallStreamObserver<EchoRecord> stream) {
			GrpcEcho.sendWhenReady(this.records, stream, () -> EchoRecord.SAMPLE);
		}

		@Override
		public void onNext(Int32Value value) {
			this.answer.onNext(value);
		}

		@Override
		public void onError(Throwable failure) {
			this.answer.onError(failure);
		}

		@Override
		public void onCompleted() {
			this.answer.onCompleted();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ GrpcEcho.class, BulkService.class })
	static class Application {

		@Bean
		<T extends ServerBuilder<T>> ServerBuilderCustomizer<T> largeMessages() {
			return (builder) -> builder.maxInboundMessageSize(MAX_MESSAGE);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Application.class)
	static class DirectApplication {

		@Bean
		<T extends ServerBuilder<T>> ServerBuilderCustomizer<T> directExecutor() {
			return ServerBuilder::directExecutor;
		}

	}

	static class BulkService implements BindableService {

		@Override
		public ServerServiceDefinition bindService() {
			return ServerServiceDefinition.builder("benchmarks.Bulk")
				.addMethod(DOWNLOAD, ServerCalls.asyncUnaryCall(BulkService::download))
				.addMethod(UPLOAD, ServerCalls.asyncUnaryCall(BulkService::upload))
				.addMethod(READ, ServerCalls.asyncServerStreamingCall(BulkService::read))
				.addMethod(WRITE, ServerCalls.asyncClientStreamingCall(BulkService::write))
				.build();
		}

		private static void download(Int32Value bytes, StreamObserver<BytesValue> answer) {
			ByteString content = UnsafeByteOperations.unsafeWrap(BulkProcess.content(bytes.getValue()));
			answer.onNext(BytesValue.of(content));
			answer.onCompleted();
		}

		private static void read(Int32Value records, StreamObserver<EchoRecord> answer) {
			GrpcEcho.sendWhenReady(records.getValue(), (ServerCallStreamObserver<EchoRecord>) answer,
					() -> EchoRecord.SAMPLE);
		}

		private static StreamObserver<EchoRecord> write(StreamObserver<Int32Value> answer) {
			return new Counter((came) -> {
				answer.onNext(Int32Value.of(came));
				answer.onCompleted();
			});
		}

		private static void upload(BytesValue bytes, StreamObserver<Int32Value> answer) {
			answer.onNext(Int32Value.of(bytes.getValue().size()));
			answer.onCompleted();
		}

	}

}
