package io.rpcnet.cloud;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.SnapshotKeeper;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.token.RpcTokenProvider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests that a child context does not change the node of its parent. In the strict mode,
 * a call succeeds only if the node reports that it is ready.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChildContextTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip().properties("rpcnet.client.timeout=30s");

	@Test
	void nodeGetsCallsWhileAndAfterItHasAChild() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		try (ConfigurableApplicationContext child = plainChild(node, Caller.class)) {
			assertThat(child.getBean(Prices.class).price()).isOne();
			assertShared(node, child, NodeManagement.class, ClusterReadiness.class, SnapshotKeeper.class);
		}
		assertGetsCalls(node);
	}

	@Test
	@Tag("slow")
	void nodeGetsCallsAfterAChildHasFailedToStart() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		assertThatRuntimeException().isThrownBy(() -> child(node, Broken.class)).withMessage("No license");
		assertGetsCalls(node);
	}

	@Test
	@Tag("slow")
	void parentWithoutSpringApplicationIsReadyWithItsChild() {
		new ApplicationContextRunner().withUserConfiguration(Shop.class)
			.withPropertyValues("rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0",
					"rpcnet.server.ssl.enabled=false", "rpcnet.cluster.enabled=false")
			.run((node) -> {
				child(node.getSourceApplicationContext(), Base.class);
				assertThat(node.getBean(ApplicationReadiness.class).isReady()).isTrue();
			});
	}

	@Test
	void childThatBecomesReadyNeitherMakesTheNodeReadyNorRegistersIt() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		AvailabilityChangeEvent.publish(node, ReadinessState.REFUSING_TRAFFIC);
		List<Object> events = new CopyOnWriteArrayList<>();
		node.addApplicationListener(events::add);
		child(node, Base.class);
		assertThat(node.getBean(ApplicationReadiness.class).isReady()).isFalse();
		assertThat(events).noneMatch(InstanceRegisteredEvent.class::isInstance);
	}

	@Test
	@Tag("slow")
	void nodeGetsCallsAfterWebManagementAndNamedContextsHaveClosed(CapturedOutput output) {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		this.nodes
			.start(Base.class, (builder) -> builder.parent(node).web(WebApplicationType.SERVLET),
					"--server.address=127.0.0.1", "--server.port=0", "--management.server.address=127.0.0.1",
					"--management.server.port=0")
			.close();
		LoadBalancerClientFactory named = node.getBean(LoadBalancerClientFactory.class);
		assertThat(named.getInstance("shop")).isNotNull();
		named.destroy();
		assertGetsCalls(node);
		assertThat(output).doesNotContain("[hidden-service");
	}

	@Test
	@Tag("slow")
	void refreshOfAChildKeepsTheLimitsOfTheNode() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		try (ConfigurableApplicationContext child = plainChild(node, Base.class)) {
			TestPropertyValues.of("rpcnet.server.max-concurrent-requests=1").applyTo(child);
			child.publishEvent(new EnvironmentChangeEvent(Set.of()));
		}
		assertThat(node.getBean(RequestLimits.class).maxConcurrent()).isNull();
	}

	@Test
	@Tag("slow")
	void refreshOfAChildKeepsTheIdentitiesOfTheNode() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		try (ConfigurableApplicationContext child = plainChild(node, Shop.class)) {
			TestPropertyValues.of("rpcnet.security.identities.module=admin").applyTo(child);
			// The parent would restore its identities when it receives the event
			child.getBean(SecurityRefresh.class).run();
		}
		assertThat(node.getBean(TokenGate.class).certificates().granted()).isEmpty();
	}

	@Test
	@Tag("slow")
	void childOfADirectorUsesItsForwarding() {
		ConfigurableApplicationContext node = this.nodes.start(Base.class, "--rpcnet.node.role=director",
				"--rpcnet.director.forward=child.*", "--rpcnet.cluster.enabled=true");
		try (ConfigurableApplicationContext child = plainChild(node, Base.class)) {
			assertShared(node, child, AttachedWorkers.class, Regions.class, ForwardingClient.class, Reachability.class);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { PriceService.class, Shop.class })
	void serviceOfAChildIsReportedWithOrWithoutAutoConfiguration(Class<?> service, CapturedOutput output) {
		ConfigurableApplicationContext node = this.nodes.start(Base.class, "--rpcnet.server.enabled=true");
		child(node, service);
		assertThat(output).containsOnlyOnce("is not exported").contains("[hidden-service:" + service.getName());
	}

	@Test
	@Tag("slow")
	void childOfAMemberWithoutListenerReportsThatItsServiceIsNotAnnounced(CapturedOutput output) {
		ConfigurableApplicationContext node = this.nodes.start(Base.class, "--rpcnet.cluster.enabled=true");
		plainChild(node, Shop.class).close();
		assertThat(output).containsOnlyOnce("is not announced");
		assertThat(node.getBean(RpcDrain.class).state()).isEqualTo(RpcDrain.State.ACTIVE);
		assertThat(node.getEnvironment().getProperty("local.rpcnet.server.port")).isNull();
	}

	@ParameterizedTest
	@ValueSource(classes = { Object.class, Base.class })
	@Tag("slow")
	void childOfAContextWithoutNodeExportsItsService(Class<?> parent, CapturedOutput output) {
		assertGetsCalls(child(this.nodes.start(parent), Shop.class));
		assertThat(output).doesNotContain("[hidden-service");
	}

	@Test
	void nodeOfAChildReportsThePartsOfAnAutoConfiguredParent(CapturedOutput output) {
		ConfigurableApplicationContext parent = this.nodes.start(Base.class);
		ConfigurableApplicationContext node = child(parent, Shop.class);
		assertShared(parent, node, RpcClientFactory.class, RpcCertificates.class);
		assertThat(output).containsOnlyOnce("uses the RpcClientFactory of a parent")
			.containsOnlyOnce("uses the RpcCertificates of a parent");
	}

	@Test
	void nodeOfAChildReportsTheServicesOfItsParent(CapturedOutput output) {
		child(this.nodes.start(PriceService.class), Base.class, "--rpcnet.server.enabled=true");
		assertThat(output).containsOnlyOnce("is not exported: it is in a parent context")
			.doesNotContain("The node of this child context");
	}

	@Test
	@Tag("slow")
	void directorInAChildReportsTheMembershipOfItsParent(CapturedOutput output) {
		ConfigurableApplicationContext member = this.nodes.start(Base.class, "--rpcnet.cluster.enabled=true");
		assertShared(member,
				child(member, Base.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=child.*"),
				ClusterMembership.class);
		assertThat(output).containsOnlyOnce("attaches workers to the node of the parent");
	}

	@Test
	void eventOfABeanChangesTheNodeOnlyIfItIsPublishedInItsContext() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		try (ConfigurableApplicationContext child = plainChild(node, Object.class)) {
			AvailabilityChangeEvent.publish(child, this, ReadinessState.REFUSING_TRAFFIC);
			assertThat(node.getBean(ApplicationReadiness.class).isReady()).isTrue();
			AvailabilityChangeEvent.publish(node, this, ReadinessState.REFUSING_TRAFFIC);
			assertThat(node.getBean(ApplicationReadiness.class).isReady()).isFalse();
		}
	}

	@Test
	@Tag("slow")
	void childThatWithdrawsTheReadinessDuringItsStartupCanRestoreIt() {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class);
		try (ConfigurableApplicationContext child = plainChild(node, ColdCache.class)) {
			AvailabilityChangeEvent.publish(child, this, ReadinessState.ACCEPTING_TRAFFIC);
		}
		assertThat(node.getBean(ApplicationReadiness.class).isReady()).isTrue();
	}

	@Test
	@Tag("slow")
	void clientsOfAChildReportTheTokenProviderAndFallbackOfItsParent(CapturedOutput output) {
		child(this.nodes.start(ClientBeans.class), Caller.class).getBean(Prices.class);
		assertThat(output).containsOnlyOnce("ignore the bean 'tokens'").containsOnlyOnce("ignore the bean 'fallback'");
	}

	private void assertGetsCalls(ConfigurableApplicationContext node) {
		assertThat(this.nodes.start(Caller.class, NodesExtension.seed(node)).getBean(Prices.class).price()).isOne();
	}

	private static void assertShared(ConfigurableApplicationContext node, ConfigurableApplicationContext child,
			Class<?>... parts) {
		assertThat(parts).allSatisfy((part) -> assertThat(child.getBean(part)).isSameAs(node.getBean(part)));
	}

	private ConfigurableApplicationContext child(ConfigurableApplicationContext parent, Class<?> source,
			String... arguments) {
		return this.nodes.start(source, (builder) -> builder.parent(parent), arguments);
	}

	private static ConfigurableApplicationContext plainChild(ConfigurableApplicationContext parent, Class<?> source) {
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		child.setParent(parent);
		child.register(source);
		child.refresh();
		return child;
	}

	@RpcContract(name = "child.Prices")
	interface Prices {

		int price();

	}

	@RpcService
	static class PriceService implements Prices {

		@Override
		public int price() {
			return 1;
		}

	}

	@EnableAutoConfiguration
	@RpcService
	static class Shop extends PriceService {

	}

	@EnableAutoConfiguration
	static class Base {

	}

	@ImportRpcClients(types = Prices.class)
	static class Caller extends Base {

	}

	static class ClientBeans {

		@Bean
		RpcTokenProvider tokens() {
			return Mono::empty;
		}

		@Bean
		RpcFallback<Prices> fallback() {
			return (failure) -> () -> 0;
		}

	}

	static final class ColdCache {

		ColdCache(ApplicationEventPublisher publisher) {
			AvailabilityChangeEvent.publish(publisher, this, ReadinessState.REFUSING_TRAFFIC);
		}

	}

	static class Broken extends Base {

		@Bean
		ApplicationRunner license() {
			return (arguments) -> {
				throw new IllegalStateException("No license");
			};
		}

	}

}
