package io.rpcnet.benchmarks.overload;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.rpcnet.RpcService;
import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.transport.RpcServer;

/**
 * This starter with a service that blocks.
 */
final class RpcNetWorkServer implements WorkServer {

	private static Worker worker = Worker.POOL;

	private final boolean limited;

	private final boolean virtual;

	/**
	 * Create the server.
	 * @param limited whether it admits only as many requests at once as the work needs
	 * @param virtual whether its handlers run on virtual threads
	 */
	RpcNetWorkServer(boolean limited, boolean virtual) {
		this.limited = limited;
		this.virtual = virtual;
	}

	@Override
	public int start(Worker worker, Certificates certificates) {
		RpcNetWorkServer.worker = worker;
		List<String> arguments = new ArrayList<>(List.of("--spring.grpc.server.enabled=false", "--rpcnet.server.port=0",
				"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.ssl.bundle=node"));
		if (this.virtual) {
			Assert.state(Runtime.version().feature() >= 21, "Virtual threads need JDK 21 or later");
			arguments.add("--spring.threads.virtual.enabled=true");
		}
		if (this.limited) {
			arguments.add("--rpcnet.server.max-concurrent-requests=" + worker.limit());
		}
		return BootApplications.start(Application.class, certificates, arguments.toArray(String[]::new))
			.getBean(RpcServer.class)
			.address()
			.getPort();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Working.class)
	static class Application {

	}

	@RpcService
	static class Working implements Work {

		@Override
		public int work(int value) {
			return worker.echo(value);
		}

	}

}
