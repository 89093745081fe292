package io.rpcnet.benchmarks.echo;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.CallerThreads;
import io.rpcnet.benchmarks.harness.Certificates;

/**
 * A controller of Spring MVC on Tomcat, with JSON and the default metrics. Its threads
 * are virtual where the JDK has them.
 */
public final class HttpExchangeServer implements EchoServer {

	@Override
	public int start(Certificates certificates) {
		return BootApplications
			.start(Application.class, certificates, "--spring.main.web-application-type=servlet",
					"--server.address=127.0.0.1", "--server.port=0", "--server.ssl.bundle=node",
					"--server.ssl.client-auth=need", "--spring.threads.virtual.enabled=" + CallerThreads.areVirtual(),
					// By default, every hundredth call would pay for a TLS handshake
					"--server.tomcat.max-keep-alive-requests=-1", "--server.tomcat.keep-alive-timeout=1h")
			.getEnvironment()
			.getRequiredProperty("local.server.port", Integer.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(EchoController.class)
	static class Application {

	}

	@RestController
	static class EchoController {

		@PostMapping("/record")
		EchoRecord record(@RequestBody EchoRecord value) {
			return value;
		}

	}

}
