package io.rpcnet.benchmarks.styles;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.transport.RpcServer;

/**
 * A JVM that starts a new node for each trial, so that trials share compiled code, but no
 * limit and no pool.
 *
 * @since 0.1.0
 */
public final class ServerProcess {

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final Certificates certificates;

	private ServerProcess(Certificates certificates) {
		this.certificates = certificates;
	}

	public static void main(String[] arguments) throws IOException {
		ServerProcess process = new ServerProcess(new Certificates(Path.of(arguments[0])));
		Pipe.serve((words) -> words.get(0).equals("start")
				? process.start(StyleContender.valueOf(words.get(1)), Integer.parseInt(words.get(2)))
				: process.stopAll());
		System.exit(0);
	}

	private int start(StyleContender contender, int connections) {
		ConfigurableApplicationContext node = BootApplications.start(Application.class, this.certificates,
				"--spring.main.sources=" + contender.service().getName(), "--connections=" + connections,
				"--spring.threads.virtual.enabled=" + contender.usesVirtualThreads(),
				"--netflix=" + contender.usesNetflix(),
				"--rpcnet.server.handlers.adaptive-limit=" + contender.usesAdaptiveLimit(), "--rpcnet.server.port=0",
				"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.ssl.bundle=node",
				// One connection stands in for those of many callers
				"--rpcnet.server.max-requests-per-connection=1000000", "--logging.level.io.rpcnet=ERROR");
		this.nodes.add(node);
		return node.getBean(RpcServer.class).address().getPort();
	}

	private boolean stopAll() {
		this.nodes.forEach((node) -> node.getBean(Database.class).skipBacklog());
		this.nodes.forEach(ConfigurableApplicationContext::close);
		this.nodes.clear();
		System.gc();
		return true;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Database database(@Value("${connections}") int connections) {
			return new Database(connections);
		}

		@Bean
		@ConditionalOnBooleanProperty("netflix")
		NetflixLimit netflixLimit() {
			return new NetflixLimit();
		}

	}

}
