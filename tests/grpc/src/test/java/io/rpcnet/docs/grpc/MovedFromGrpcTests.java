package io.rpcnet.docs.grpc;

import java.util.ArrayList;
import java.util.List;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.docs.grpc.proto.Parcel;
import io.rpcnet.docs.grpc.proto.ParcelId;
import io.rpcnet.docs.grpc.proto.ParcelsGrpc;
import io.rpcnet.docs.grpc.proto.Stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the service that the guide moves from gRPC.
 */
class MovedFromGrpcTests {

	private static final ParcelId KNOWN = ParcelId.newBuilder().setId("p-1").build();

	private static final ParcelId UNKNOWN = ParcelId.newBuilder().setId("x").build();

	private static ConfigurableApplicationContext before;

	private static ConfigurableApplicationContext both;

	private static ConfigurableApplicationContext caller;

	private final List<ManagedChannel> channels = new ArrayList<>();

	@BeforeAll
	static void start() {
		before = start(Before.class);
		both = start(Both.class);
		caller = start(Caller.class, "--rpcnet.node.role=client",
				"--rpcnet.client.contracts.[shop.Parcels].addresses=127.0.0.1:"
						+ both.getEnvironment().getProperty("local.rpcnet.server.port"));
	}

	private static ConfigurableApplicationContext start(Class<?> type, String... settings) {
		return new SpringApplicationBuilder(type)
			.properties("spring.grpc.server.port=0", "spring.grpc.server.address=127.0.0.1", "rpcnet.server.port=0",
					"rpcnet.server.address=127.0.0.1", "rpcnet.server.ssl.enabled=false",
					"rpcnet.cluster.enabled=false")
			.run(settings);
	}

	@AfterAll
	static void stop() {
		caller.close();
		both.close();
		before.close();
	}

	@Test
	void responsesAreEqual() {
		Parcels moved = caller.getBean(Parcels.class);
		Parcel found = moved.find(KNOWN);
		List<Stop> stops = moved.stops(KNOWN).collectList().block();
		assertThat(found.getGrams()).isEqualTo(500);
		assertThat(stops).hasSize(2);
		for (ConfigurableApplicationContext server : List.of(before, both)) {
			ParcelsGrpc.ParcelsBlockingStub stub = stub(server);
			assertThat(stub.find(KNOWN)).isEqualTo(found);
			assertThat(stub.stops(KNOWN)).toIterable().isEqualTo(stops);
		}
		this.channels.forEach(ManagedChannel::shutdownNow);
	}

	@Test
	void failuresAreEqual() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> caller.getBean(Parcels.class).find(UNKNOWN))
			.withMessage("No parcel.")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.NOT_FOUND));
		for (ConfigurableApplicationContext server : List.of(before, both)) {
			assertThatExceptionOfType(StatusRuntimeException.class).isThrownBy(() -> stub(server).find(UNKNOWN))
				.satisfies((ex) -> assertThat(ex.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND));
		}
		this.channels.forEach(ManagedChannel::shutdownNow);
	}

	private ParcelsGrpc.ParcelsBlockingStub stub(ConfigurableApplicationContext server) {
		int port = server.getBean(GrpcServerLifecycle.class).getPort();
		ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
		this.channels.add(channel);
		return ParcelsGrpc.newBlockingStub(channel);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(GrpcParcelService.class)
	static class Before {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ ParcelService.class, ParcelBridge.class })
	static class Both {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Parcels.class)
	static class Caller {

	}

}
