package io.rpcnet.cloud;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the effect of a refresh by Spring Cloud on calls over an open connection.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SecurityRefreshTests {

	@TempDir
	private Path folder;

	private Path settings;

	private ConfigurableApplicationContext server;

	private ConfigurableApplicationContext client;

	private Desk desk;

	@BeforeEach
	void start() throws IOException {
		this.settings = Files.writeString(this.folder.resolve("rules.properties"), "");
		this.server = run(Server.class, "--rpcnet.server.port=0", "--rpcnet.server.address=127.0.0.1",
				"--rpcnet.server.ssl.enabled=false", "--spring.config.import=file:" + this.settings);
		this.client = run(Client.class, "--rpcnet.node.role=client", "--rpcnet.client.ssl.enabled=false",
				"--rpcnet.client.contracts.[refresh.Desk].addresses=127.0.0.1:"
						+ this.server.getBean(RpcServer.class).address().getPort());
		this.desk = this.client.getBean(Desk.class);
	}

	private static ConfigurableApplicationContext run(Class<?> application, String... arguments) {
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.properties("rpcnet.cluster.enabled=false")
			.run(arguments);
	}

	@AfterEach
	void stop() {
		this.client.close();
		this.server.close();
	}

	private void refresh(String... lines) throws IOException {
		Files.writeString(this.settings, String.join("\n", lines));
		this.server.getBean(ContextRefresher.class).refresh();
	}

	private String ask() {
		try {
			return this.desk.ask();
		}
		catch (RpcException ex) {
			return ex.status().name();
		}
	}

	@Test
	void rulesOfNowCount() throws IOException {
		assertThat(ask()).isEqualTo("open");
		refresh("rpcnet.security.default-rule=deny");
		assertThat(ask()).isEqualTo("PERMISSION_DENIED");
		refresh("rpcnet.security.default-rule=deny", "rpcnet.security.enforce=false");
		assertThat(ask()).isEqualTo("open");
		refresh("rpcnet.security.contracts[refresh.Desk].permissions=ask", "rpcnet.security.identities.till=ask");
		assertThat(ask()).isEqualTo("UNAUTHENTICATED");
	}

	@Test
	void wrongSettingsChangeNothing(CapturedOutput output) throws IOException {
		refresh("rpcnet.security.default-rule=deny");
		for (String wrong : new String[] { "rpcnet.security.default-rule=open",
				"rpcnet.security.contracts[refresh.Desk].permission=ask",
				"rpcnet.security.contracts[refresh.Desk].permissions=nobody-has-it" }) {
			refresh("rpcnet.security.enforce=false", wrong);
			assertThat(ask()).isEqualTo("PERMISSION_DENIED");
		}
		assertThat(output).contains("'rpcnet.security'");
	}

	@Test
	void rulesOfTheClassThatRespondsNowCount() throws IOException {
		assertThat(ask()).isEqualTo("open");
		refresh("closed=true", "rpcnet.security.identities.till=ask");
		assertThat(ask()).isEqualTo("UNAUTHENTICATED");
	}

	@RpcContract(name = "refresh.Desk")
	public interface Desk {

		String ask();

	}

	@RequiresPermission("ask")
	static class ClosedDesk implements Desk {

		@Override
		public String ask() {
			return "closed";
		}

	}

	@EnableAutoConfiguration
	static class Server {

		@Bean
		@RefreshScope
		@RpcService
		Desk desk(Environment environment) {
			return environment.containsProperty("closed") ? new ClosedDesk() : () -> "open";
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Desk.class)
	static class Client {

	}

}
