package io.rpcnet.benchmarks.echo;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.ListedMembers;
import io.rpcnet.transport.RpcServer;

/**
 * A director of this starter, with its defaults, that forwards calls to one server.
 */
public final class RpcNetDirector {

	private RpcNetDirector() {
	}

	/**
	 * Listen on 127.0.0.1 until the JVM ends.
	 * @param server the port of the server
	 * @return the port, any free one
	 */
	public static int start(int server, Certificates certificates) {
		String address = BootApplications.start(Application.class, certificates, "--spring.grpc.server.enabled=false",
				"--rpcnet.server.port=0", "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.ssl.bundle=node",
				"--rpcnet.client.ssl.bundle=node", "--rpcnet.client.wait-for-worker=30s", "--rpcnet.node.role=director",
				"--rpcnet.director.forward=benchmarks.Echo", "--benchmarks.member=127.0.0.1:" + server)
			.getBean(RpcServer.class)
			.advertisedAddress();
		return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		ListedMembers server(@Value("${benchmarks.member}") String address) {
			return ListedMembers.of("benchmarks.Echo", address);
		}

	}

}
