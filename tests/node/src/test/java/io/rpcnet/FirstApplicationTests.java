package io.rpcnet;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

import io.rpcnet.client.RpcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the least code and the fewest properties with which two applications call
 * each other.
 */
class FirstApplicationTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls().properties("rpcnet.client.timeout=60s");

	@Test
	void listingOfTheReadmeRuns(@TempDir Path classes) throws Exception {
		Path source = Files.writeString(classes.resolve("Caller.java"), """
				import io.rpcnet.*;
				import io.rpcnet.client.*;
				%s
				%s
				class Caller implements java.util.function.Supplier<String> {
					%s
					public String get() { return greeter.greet("Ada"); }
				}""".formatted((Object[]) listing("java").split("\n\n")));
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
			.isZero();
		this.nodes.properties(listing("properties").split("\n"))
			.properties("rpcnet.dev.directory=" + this.nodes.newDirectory());
		try (URLClassLoader loader = new URLClassLoader(new URL[] { classes.toUri().toURL() },
				getClass().getClassLoader())) {
			start(loader.loadClass("GreeterService"));
			assertThat(start(loader.loadClass("Caller")).getBean("caller", Supplier.class).get())
				.isEqualTo("Hello Ada");
		}
	}

	@Test
	@SuppressWarnings("try")
	void callerNeedsNeitherServerBundleNorGossipPortAndFindsAZone() throws IOException {
		ConfigurableApplicationContext worker = this.nodes.start(Worker.class, this.nodes.certificate("worker"),
				"--rpcnet.node.zone=north");
		try (ServerSocket taken = takeDefaultGossipPort()) {
			ConfigurableApplicationContext caller = this.nodes.start(ZonedCaller.class,
					this.nodes.certificate("caller"), NodesExtension.seed(worker), "--rpcnet.server.ssl.bundle=",
					"--rpcnet.cluster.port=", "--rpcnet.client.ssl.bundle=node");
			assertThat(caller.getBean(ZonedCaller.class).stock.count()).isEqualTo(3);
		}
	}

	private static ServerSocket takeDefaultGossipPort() throws IOException {
		try {
			return new ServerSocket(7946, 1, InetAddress.getLoopbackAddress());
		}
		catch (BindException ex) {
			// Another process has taken it
			return null;
		}
	}

	private ConfigurableApplicationContext start(Class<?> bean) {
		return this.nodes.start(Application.class,
				(builder) -> builder.sources(bean).resourceLoader(new DefaultResourceLoader(bean.getClassLoader())));
	}

	private static String listing(String language) throws IOException {
		return String.join("\n", Files.readAllLines(Path.of("../../README.md"))).split("```" + language + "\n")[1]
			.split("```")[0];
	}

	@EnableAutoConfiguration
	static class Application {

	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		int count();

	}

	@RpcService
	@EnableAutoConfiguration
	static class Worker implements Stock {

		@Override
		public int count() {
			return 3;
		}

	}

	@EnableAutoConfiguration
	static class ZonedCaller {

		@RpcClient(tags = "zone=north")
		private Stock stock;

	}

}
