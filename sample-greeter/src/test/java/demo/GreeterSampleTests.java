package demo;

import java.nio.file.Path;

import demo.caller.CallerApplication;
import demo.greeter.GreeterApplication;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts both applications through their main methods. A temporary development directory
 * and random ports isolate them from other nodes on this machine.
 */
@ExtendWith(OutputCaptureExtension.class)
class GreeterSampleTests {

	@TempDir
	private Path directory;

	@Test
	@SuppressWarnings("try")
	void callerPrintsTheGreetingOfTheRemoteService(CapturedOutput output) {
		try (ConfigurableApplicationContext greeter = start(GreeterApplication::main, "application");
				ConfigurableApplicationContext caller = start(CallerApplication::main, "caller")) {
			assertThat(output.getOut().lines()).contains("Hello Ada");
			assertThat(caller.getEnvironment().getProperty("rpcnet.node.role")).isEqualTo("client");
			assertThat(caller.containsBean("greeterService")).isFalse();
			assertThat(greeter.getEnvironment().getProperty("local.server.port")).isNotNull();
			assertThat(caller.getEnvironment().getProperty("local.server.port")).isNull();
		}
	}

	private ConfigurableApplicationContext start(ThrowingConsumer<String[]> main, String configName) {
		return SpringApplication.from(main)
			.run("--spring.config.name=" + configName, "--rpcnet.dev.directory=" + this.directory.resolve("dev"),
					"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.cluster.address=127.0.0.1",
					"--rpcnet.cluster.port=0", "--server.address=127.0.0.1", "--server.port=0",
					"--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.timeout=1m")
			.getApplicationContext();
	}

}
