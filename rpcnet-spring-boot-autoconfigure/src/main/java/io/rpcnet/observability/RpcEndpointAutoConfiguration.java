package io.rpcnet.observability;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.annotation.RegisterReflection;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.filter.reactive.ServerWebExchangeContextFilter;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.audit.AuditTrailAutoConfiguration;
import io.rpcnet.cli.page.ClusterPage;
import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.balancer.NodeDirectory;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.cluster.Suspects;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.ConditionalOnRpcNode;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.operations.AllNodes;
import io.rpcnet.internal.operations.ApplicationReadiness;
import io.rpcnet.internal.operations.CallsView;
import io.rpcnet.internal.operations.CertificateReport;
import io.rpcnet.internal.operations.ClusterReport;
import io.rpcnet.internal.operations.ClusterSnapshot;
import io.rpcnet.internal.operations.CrossOriginGuard;
import io.rpcnet.internal.operations.CurrentRequest;
import io.rpcnet.internal.operations.FailedWorkers;
import io.rpcnet.internal.operations.GossipReports;
import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.NodeReport;
import io.rpcnet.internal.operations.NodeSummary;
import io.rpcnet.internal.operations.NodeViews;
import io.rpcnet.internal.operations.RemoteNodeClient;
import io.rpcnet.internal.operations.Requester;
import io.rpcnet.internal.operations.RpcEndpoint;
import io.rpcnet.internal.operations.RpcReactiveWebEndpoint;
import io.rpcnet.internal.operations.RpcWebEndpoint;
import io.rpcnet.internal.operations.SnapshotKeeper;
import io.rpcnet.internal.operations.TrafficReport;
import io.rpcnet.internal.page.PageRuntimeHints;
import io.rpcnet.internal.page.RpcUiEndpoint;
import io.rpcnet.internal.page.RpcUiReactiveEndpoint;
import io.rpcnet.internal.page.WebControl;
import io.rpcnet.internal.page.WebUiResponses;
import io.rpcnet.internal.policy.PoliciesView;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.security.SecurityProperties;
import io.rpcnet.service.RpcServices;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of the node information for operators and of the {@code rpcnet}
 * Actuator endpoint. Not applied if the application neither has an RPC listener nor
 * belongs to a cluster.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		after = { AuditTrailAutoConfiguration.class, ClusterAutoConfiguration.class, TransportAutoConfiguration.class })
@ConditionalOnRpcNode
@EnableConfigurationProperties({ ClusterProperties.class, NodeProperties.class })
public final class RpcEndpointAutoConfiguration {

	private static final Supplier<ObjectMapper> json = SingletonSupplier.of(PayloadCodecs::jsonMapper);

	@Bean
	RecentCalls rpcRecentCalls() {
		return new RecentCalls(System::nanoTime);
	}

	@Bean
	SmartInitializingSingleton rpcGossipReports(ObjectProvider<ScaleCubeMembership> membership,
			ObjectProvider<NodeReport> report) {
		return () -> membership.ifAvailable((gossip) -> gossip.reportWith(new GossipReports(report::getObject, json)));
	}

	// Not lazy: it must receive all membership events
	@Bean
	FailedWorkers rpcFailedWorkers(ObjectProvider<ClusterMembership> membership) {
		ClusterMembership members = membership.getIfAvailable();
		FailedWorkers failedWorkers = new FailedWorkers(InstantSource.system(),
				() -> (members instanceof Suspects suspects) ? suspects.suspected() : List.of());
		membership.ifAvailable((member) -> member.addListener(failedWorkers::changed));
		return failedWorkers;
	}

	@Bean
	@Lazy
	ClusterReport rpcClusterReport(ClusterProperties cluster, ObjectProvider<ClusterMembership> membership,
			ObjectProvider<Reachability> reachability, FailedWorkers failedWorkers) {
		return new ClusterReport(membership.getIfAvailable(), reachability.getIfAvailable(Reachability::new),
				failedWorkers, cluster.namespace());
	}

	// Not on the class: the Javadoc tool of JDK 17 fails on internal records in
	// annotations that it shows
	@Bean
	@Lazy
	@RegisterReflectionForBinding({ NodeViews.Services.class, NodeViews.Cluster.class, NodeViews.Workers.class,
			NodeViews.Certificates.class, ClusterSnapshot.class, CallsView.class, NodeSummary.class, PoliciesView.class,
			SecurityProperties.class, NodeControl.DrainChange.class, NodeControl.Reload.class,
			NodeControl.Written.class })
	NodeReport rpcNodeReport(ConfigurableApplicationContext application, NodeProperties properties,
			ObjectProvider<NodeDescription> description, ObjectProvider<RpcServer> server,
			ObjectProvider<RpcServices> services, ObjectProvider<RpcDrain> drain,
			ObjectProvider<ApplicationReadiness> readiness, ClusterReport cluster) {
		ConfigurableListableBeanFactory beans = application.getBeanFactory();
		return new NodeReport(application, properties, description.getIfAvailable(), server.getIfAvailable(),
				services.getIfAvailable(), drain.getIfAvailable(), readiness.getIfAvailable(), cluster,
				new TrafficReport(beans), CertificateReport.of(beans));
	}

	@Bean
	@Lazy
	RemoteNodeClient rpcOtherNodes(ObjectProvider<RpcConnectionFactory> connections,
			ObjectProvider<AttachedWorkers> attached, ObjectProvider<ClusterMembership> membership) {
		boolean gossip = new NodeDirectory(membership.getIfAvailable(), null).isGossip();
		return new RemoteNodeClient(
				(target) -> connections.getObject().connect(target.address(), gossip ? target.id() : null),
				(id) -> Mono.defer(() -> attached.getObject().borrow(id)));
	}

	@Bean
	@Lazy
	NodeControl rpcNodeControl(ObjectProvider<RpcDrain> drain, ObjectProvider<RpcCertificates> certificates,
			ObjectProvider<AuditTrail> audit, ObjectProvider<SnapshotKeeper> snapshots,
			ObjectProvider<NodeDescription> description) {
		return new NodeControl(drain.getIfAvailable(), certificates.getIfAvailable(), snapshots.getIfAvailable(),
				description.getIfAvailable(), audit.getIfAvailable());
	}

	/**
	 * The web UI, if it is available.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class, ClusterPage.class })
	@ConditionalOnWebApplication
	@ConditionalOnAvailableEndpoint(RpcUiEndpoint.class)
	@EnableConfigurationProperties(CorsEndpointProperties.class)
	@ImportRuntimeHints(PageRuntimeHints.class)
	static class PageConfiguration {

		@Bean
		WebUiResponses rpcPageAnswers(ObjectProvider<NodeReport> report, ObjectProvider<RemoteNodeClient> others,
				ObjectProvider<NodeControl> control, ObjectProvider<WebEndpointsSupplier> endpoints,
				Environment environment, ObjectProvider<PeerIdentityPolicy> servers) {
			boolean development = DevelopmentMode.isEnabled(environment);
			return new WebUiResponses(new AllNodes(report::getObject, others::getObject, json),
					new WebControl(endpoints, control::getObject), development, servers::getObject);
		}

		@Bean
		RpcUiEndpoint rpcUiEndpoint(WebUiResponses responses, CorsEndpointProperties cors) {
			return new RpcUiEndpoint(responses, request(cors)::ofThisThread);
		}

		private static CurrentRequest request(CorsEndpointProperties cors) {
			return new CurrentRequest(new CrossOriginGuard(cors.toCorsConfiguration()));
		}

		/**
		 * Configuration for reactive web servers.
		 */
		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
		static class ReactivePageConfiguration {

			@Bean
			RpcUiReactiveEndpoint rpcUiReactiveEndpoint(WebUiResponses responses, CorsEndpointProperties cors) {
				return new RpcUiReactiveEndpoint(responses, request(cors).ofThisSubscriber());
			}

			// No autowire candidate: an application may inject its only WebFilter
			@Bean(defaultCandidate = false)
			@ConditionalOnMissingBean
			ServerWebExchangeContextFilter rpcPageExchangeFilter() {
				return new ServerWebExchangeContextFilter();
			}

		}

	}

	/**
	 * The endpoint, if it is available.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
	@ConditionalOnAvailableEndpoint(RpcEndpoint.class)
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnMissingBean
		RpcEndpoint rpcEndpoint(NodeReport report, NodeControl control) {
			return new RpcEndpoint(report, control);
		}

		@Bean
		@ConditionalOnMissingBean(name = "rpcReactiveWebEndpoint")
		RpcWebEndpoint rpcWebEndpoint(RpcEndpoint endpoint, ObjectProvider<CurrentRequest> request) {
			CurrentRequest current = request.getIfAvailable();
			return new RpcWebEndpoint(endpoint, (current != null) ? current::ofThisThread : () -> Requester.UNKNOWN);
		}

		/**
		 * Finds the sender of an HTTP request.
		 */
		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication
		@EnableConfigurationProperties(CorsEndpointProperties.class)
		@RegisterReflection(classNames = "org.springframework.http.server.ServletServerHttpRequest",
				memberCategories = MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS)
		static class RequestConfiguration {

			@Bean
			CurrentRequest rpcCurrentRequest(CorsEndpointProperties cors) {
				return new CurrentRequest(new CrossOriginGuard(cors.toCorsConfiguration()));
			}

		}

		/**
		 * Configuration for reactive web servers.
		 */
		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
		static class ReactiveConfiguration {

			@Bean
			RpcReactiveWebEndpoint rpcReactiveWebEndpoint(RpcEndpoint endpoint, CurrentRequest request) {
				return new RpcReactiveWebEndpoint(endpoint, request.ofThisSubscriber());
			}

			// No autowire candidate: an application may inject its only WebFilter
			@Bean(defaultCandidate = false)
			@ConditionalOnMissingBean
			ServerWebExchangeContextFilter rpcExchangeContextFilter() {
				return new ServerWebExchangeContextFilter();
			}

		}

	}

}
