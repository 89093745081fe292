package io.rpcnet.docs.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.security.AuthenticationProcessInterceptor;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;
import io.rpcnet.docs.grpc.proto.ParcelsGrpc;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the startup warnings of an application that serves both gRPC and RpcNet.
 */
@ExtendWith(OutputCaptureExtension.class)
class BesideGrpcTests {

	@Test
	void defaultsOfSpringBootAreNotReported(CapturedOutput output) {
		startAndStop(ParcelService.class, ParcelBridge.class);
		WarningItems.assertReported(output, "");
	}

	@Test
	void eachSourceOfInterceptorsIsReported(CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> startAndStop(ParcelService.class, ParcelBridge.class, Interceptors.class));
		WarningItems.assertReported(output, """
				!application/global ServerInterceptor 'global' does not apply
				!application/selected ServerInterceptor 'selected' does not apply
				!application/security Repeat the rules of GrpcSecurity
				!application/customizer Cannot be checked
				""");
	}

	@Test
	void whenNoContractIsExportedThenInterceptorsAreNotReported(CapturedOutput output) {
		startAndStop(GrpcParcelService.class, Interceptors.class);
		WarningItems.assertReported(output, "");
	}

	@Test
	void accessRulesAreReportedWithTheGrpcServicesOfTheApplication(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> startAndStop(RestrictedService.class, ParcelBridge.class));
		WarningItems.assertReported(output, "!shop.Parcels/gRPC.access-rules gRPC services \\[parcelBridge]");
	}

	@Test
	void lazyDependencyAlsoBypassesAccessRules() {
		assertThatRuntimeException().isThrownBy(() -> startAndStop(RestrictedService.class, LazyBridge.class))
			.withStackTraceContaining("[controller-feature:shop.Parcels/gRPC.access-rules]");
	}

	@Test
	void grpcServiceThatDoesNotInjectTheBeanOnlyCausesAWarning(CapturedOutput output) {
		startAndStop(RestrictedService.class, GrpcParcelService.class);
		WarningItems.assertReported(output, "shop.Parcels/gRPC.access-rules gRPC services");
	}

	@Test
	void whenNoGrpcServiceRemainsThenAccessRulesAreNotReported(CapturedOutput output) {
		startAndStop(RestrictedService.class);
		WarningItems.assertReported(output, "");
	}

	private static void startAndStop(Class<?>... beans) {
		new SpringApplicationBuilder(Application.class).sources(beans)
			.properties("spring.grpc.server.port=0", "spring.grpc.server.address=127.0.0.1", "rpcnet.server.port=0",
					"rpcnet.server.address=127.0.0.1", "rpcnet.server.ssl.enabled=false",
					"rpcnet.cluster.enabled=false", "rpcnet.security.identities.till=parcels",
					"rpcnet.security.default-rule=permit")
			.run()
			.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@RpcService
	@RequiresPermission("parcels")
	static class RestrictedService extends ParcelService {

	}

	static class LazyBridge extends ParcelsGrpc.ParcelsImplBase {

		@Autowired
		ObjectProvider<Parcels> parcels;

	}

	@Configuration(proxyBeanMethods = false)
	static class Interceptors {

		@Bean
		@GlobalServerInterceptor
		ServerInterceptor global() {
			return new PassingInterceptor();
		}

		@Bean
		PassingInterceptor selected() {
			return new PassingInterceptor();
		}

		@Bean
		AuthenticationProcessInterceptor security() {
			return new AuthenticationProcessInterceptor((user) -> user, (headers, attributes, method) -> null,
					(user, call) -> null);
		}

		@Bean
		ServerBuilderCustomizer<NettyServerBuilder> customizer() {
			return (server) -> server.intercept(new PassingInterceptor());
		}

	}

	static class PassingInterceptor implements ServerInterceptor {

		@Override
		public <Q, R> ServerCall.Listener<Q> interceptCall(ServerCall<Q, R> call, Metadata headers,
				ServerCallHandler<Q, R> next) {
			return next.startCall(call, headers);
		}

	}

}
