package io.rpcnet.shutdown;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.TestNameServer;
import io.rpcnet.transport.RpcServer;

/**
 * Runs one {@link MailServer} at a time. Each subclass is a way to discover it.
 */
abstract class Deployment implements AutoCloseable {

	private static final String MAIL = "rpcnet.client.contracts.[stopping.Mail].";

	final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=50s", "rpcnet.client.timeout=50s",
				"rpcnet.security.default-rule=permit");

	private final List<Relay> relays = new ArrayList<>();

	/** The current server, or null before the first one has started. */
	ConfigurableApplicationContext server;

	int generation;

	/** Start a server, and then stop its predecessor. Return the new label. */
	String deploy() {
		ConfigurableApplicationContext old = this.server;
		String label = "mail-" + ++this.generation;
		this.server = startServer("--rpcnet.node.label=" + label);
		if (old != null) {
			old.close();
		}
		return label;
	}

	abstract ConfigurableApplicationContext startServer(String label);

	abstract void configureCaller(SpringApplicationBuilder caller);

	ConfigurableApplicationContext startCaller(Class<?> application) {
		Relay toItself = relay();
		ConfigurableApplicationContext caller = this.nodes.start(application,
				(builder) -> configureCaller(builder.web(WebApplicationType.SERVLET)), "--server.address=127.0.0.1",
				"--server.port=0", "--spring.task.execution.shutdown.await-termination=true",
				"--spring.task.execution.shutdown.await-termination-period=5m",
				"--spring.lifecycle.timeout-per-shutdown-phase=5m", "--rpcnet.lifecycle.drain-timeout=4m",
				"--rpcnet.client.contracts.[stopping.Orders].addresses=" + addresses(List.of(toItself)));
		toItself.leadTo(port(caller));
		return caller;
	}

	/** Return an address that is known before its node starts. */
	final Relay relay() {
		try {
			Relay relay = new Relay();
			this.relays.add(relay);
			return relay;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static String addresses(List<Relay> relays) {
		return relays.stream().map((relay) -> "127.0.0.1:" + relay.port()).collect(Collectors.joining(","));
	}

	static int port(ConfigurableApplicationContext node) {
		return node.getBean(RpcServer.class).address().getPort();
	}

	@Override
	public void close() throws IOException {
		this.nodes.close();
		for (Relay relay : this.relays) {
			relay.close();
		}
	}

	static class Gossip extends Deployment {

		final ConfigurableApplicationContext seed = this.nodes.start(Empty.class, "--rpcnet.cluster.enabled=true");

		@Override
		ConfigurableApplicationContext startServer(String label) {
			return this.nodes.start(MailServer.class, label, NodesExtension.seed(this.seed));
		}

		@Override
		void configureCaller(SpringApplicationBuilder caller) {
			caller.properties(NodesExtension.seed(this.seed).substring("--".length()));
		}

	}

	/** Replaces the director together with the server. */
	static class Directors extends Gossip {

		private final List<Relay> addresses = List.of(relay(), relay());

		private ConfigurableApplicationContext director;

		@Override
		ConfigurableApplicationContext startServer(String label) {
			ConfigurableApplicationContext old = this.director;
			this.director = this.nodes.start(Empty.class, "--rpcnet.node.role=director",
					"--rpcnet.director.forward=stopping.*", NodesExtension.seed(this.seed));
			this.addresses.get(this.generation % 2).leadTo(port(this.director));
			if (old != null) {
				old.close();
			}
			return super.startServer(label);
		}

		@Override
		void configureCaller(SpringApplicationBuilder caller) {
			caller.properties("rpcnet.cluster.enabled=false", "rpcnet.client.directors=" + addresses(this.addresses));
		}

	}

	static class FixedAddresses extends Deployment {

		private final List<Relay> addresses = List.of(relay(), relay());

		@Override
		ConfigurableApplicationContext startServer(String label) {
			ConfigurableApplicationContext started = this.nodes.start(MailServer.class, label);
			this.addresses.get(this.generation % 2).leadTo(port(started));
			return started;
		}

		@Override
		void configureCaller(SpringApplicationBuilder caller) {
			caller.properties(MAIL + "addresses=" + addresses(this.addresses));
		}

	}

	static class Dns extends Deployment {

		private final TestNameServer names = new TestNameServer();

		@Override
		ConfigurableApplicationContext startServer(String label) {
			String address = "127.0.16." + this.generation;
			ConfigurableApplicationContext started = this.nodes.start(MailServer.class, label,
					"--rpcnet.server.address=" + address,
					"--rpcnet.server.port=" + ((this.server != null) ? port(this.server) : 0));
			this.names.set("mail.test", address);
			return started;
		}

		@Override
		void configureCaller(SpringApplicationBuilder caller) {
			caller.properties(MAIL + "addresses=dns:mail.test:" + port(this.server))
				.initializers((GenericApplicationContext context) -> context.registerBean("rpcEventLoops",
						EventLoops.class, this.names::clientLoops));
		}

		@Override
		public void close() throws IOException {
			super.close();
			this.names.close();
		}

	}

	static class Registry extends Deployment {

		private volatile ServiceInstance instance;

		@Override
		ConfigurableApplicationContext startServer(String label) {
			ConfigurableApplicationContext started = this.nodes.start(MailServer.class, label);
			this.instance = new DefaultServiceInstance("mail-" + this.generation, "mail", "127.0.0.1", 1, false,
					Map.of("rpcnet.port", String.valueOf(port(started))));
			return started;
		}

		@Override
		void configureCaller(SpringApplicationBuilder caller) {
			DiscoveryClient registry = new SimpleDiscoveryClient(new SimpleDiscoveryProperties()) {

				@Override
				public List<ServiceInstance> getInstances(String service) {
					return List.of(Registry.this.instance);
				}

			};
			caller.properties("rpcnet.client.discovery=spring-cloud", MAIL + "service-id=mail")
				.initializers((context) -> context.getBeanFactory().registerSingleton("registry", registry));
		}

	}

	@EnableAutoConfiguration
	static class Empty {

	}

}
