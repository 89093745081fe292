package io.rpcnet.observability;

import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.endpoint.RpcEndpoint;
import io.rpcnet.internal.operations.endpoint.RpcWebEndpoint;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcEndpointAutoConfiguration}.
 */
class RpcEndpointAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, EndpointAutoConfiguration.class,
				TransportAutoConfiguration.class, RpcServiceAutoConfiguration.class, ClusterAutoConfiguration.class,
				RpcClientAutoConfiguration.class, RpcEndpointAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.port=0", "rpcnet.server.ssl.enabled=false", "rpcnet.cluster.enabled=false",
				"rpcnet.cluster.ssl.enabled=false", "rpcnet.cluster.port=0", "rpcnet.cluster.address=127.0.0.1",
				"management.endpoints.web.exposure.include=rpcnet");

	@Test
	void nodeThatListensHasIt() {
		this.contextRunner.withBean(Greeter.class)
			.run((context) -> assertThat(context).hasSingleBean(RpcEndpoint.class).hasSingleBean(RpcWebEndpoint.class));
	}

	@Test
	void nodeThatIsAMemberHasIt() {
		this.contextRunner.withPropertyValues("rpcnet.cluster.enabled=true")
			.run((context) -> assertThat(context).hasSingleBean(RpcEndpoint.class).doesNotHaveBean(RouteTable.class));
	}

	@Test
	void applicationThatIsNoNodeDoesNotHaveIt() {
		this.contextRunner.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RpcEndpoint.class));
	}

	@Test
	void endpointThatIsNotExposedIsNotMade() {
		this.contextRunner.withBean(Greeter.class)
			.withPropertyValues("management.endpoints.web.exposure.include=health")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RpcEndpoint.class));
	}

	@Test
	void endpointCanBeSwitchedOff() {
		this.contextRunner.withBean(Greeter.class)
			.withPropertyValues("management.endpoint.rpcnet.access=NONE")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RpcEndpoint.class));
	}

	@Test
	void applicationStartsWithoutActuator() {
		this.contextRunner.withBean(Greeter.class)
			.withClassLoader(new FilteredClassLoader(Endpoint.class, ConditionalOnAvailableEndpoint.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(RouteTable.class)
				.doesNotHaveBean(RpcEndpoint.class));
	}

	@Test
	void whenUserDefinesTheEndpointThenOursStepsBack() {
		RpcEndpoint own = new RpcEndpoint(null, null);
		this.contextRunner.withBean(Greeter.class)
			.withBean("ownEndpoint", RpcEndpoint.class, () -> own)
			.run((context) -> assertThat(context).getBean(RpcEndpoint.class).isSameAs(own));
	}

	@Test
	void lookingMakesNoConnections() {
		this.contextRunner.withBean(Greeter.class).run((context) -> {
			assertThat(context.getBean(RpcEndpoint.class).view("workers"))
				.hasToString("Workers[workers=[], regions=[]]");
			assertThat(context.getSourceApplicationContext().getBeanFactory().containsSingleton("rpcNodeConnections"))
				.isFalse();
		});
	}

	@Test
	void whenChildContextReplacesAPartUnderAnotherNameThenOperatorsControlThatPart() {
		this.contextRunner.withPropertyValues("rpcnet.cluster.enabled=true")
			.run((parent) -> this.contextRunner.withParent(parent)
				.withUserConfiguration(Greeter.class, Replacing.class)
				.run((child) -> assertThat(child.getBean(NodeManagement.class).control().certificates())
					.isSameAs(child.getBean("ownCertificates"))
					.isNotSameAs(parent.getBean(RpcCertificates.class))));
	}

	static class Replacing {

		@Bean
		RpcCertificates ownCertificates(TlsContexts contexts) {
			return contexts.updates();
		}

	}

	@RpcContract(name = "endpoint.Greeter")
	interface GreeterContract {

		String greet(String name);

	}

	@RpcService
	static class Greeter implements GreeterContract {

		@Override
		public String greet(String name) {
			return name;
		}

	}

}
