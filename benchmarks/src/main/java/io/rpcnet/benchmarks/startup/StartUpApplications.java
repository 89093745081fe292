package io.rpcnet.benchmarks.startup;

import java.util.concurrent.TimeUnit;

import io.grpc.BindableService;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.benchmarks.echo.Echo;
import io.rpcnet.benchmarks.echo.EchoRecord;
import io.rpcnet.benchmarks.echo.GrpcEcho;
import io.rpcnet.benchmarks.echo.RpcNetServer;
import io.rpcnet.benchmarks.echo.SpringServer;
import io.rpcnet.client.RpcClientFactory;

/**
 * The smallest applications. Each is loaded with its own classpath alone.
 */
final class StartUpApplications {

	private StartUpApplications() {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Empty {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(RpcNetServer.ReactiveEcho.class)
	static class WithRpcNet {

		/**
		 * Return the milliseconds to create a client, to connect it and to make one call.
		 */
		static long callItself(ApplicationContext context) {
			long start = System.nanoTime();
			context.getBean(RpcClientFactory.class).create(Echo.class).record(EchoRecord.SAMPLE).block();
			return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(SpringServer.EchoController.class)
	static class WithRSocket {

	}

	/**
	 * The service is a {@link BindableService}.
	 */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(GrpcEcho.class)
	static class WithGrpc {

	}

}
