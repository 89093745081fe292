package io.rpcnet.service;

import java.util.List;
import java.util.function.Supplier;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.export.BuiltInRuntimeHints;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.NodeRuntimeHints;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.server.CallLocalReceiver;
import io.rpcnet.internal.server.FailureMapper;
import io.rpcnet.internal.server.RpcConnectionAcceptor;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.observability.AccessLogProperties;
import io.rpcnet.settings.StartupCheckAutoConfiguration;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.ServerProperties;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of the routes that this node serves.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = TransportAutoConfiguration.class)
@ConditionalOnRpcServer
@EnableConfigurationProperties({ HandlerProperties.class, ServerProperties.class, NodeProperties.class,
		SerializationProperties.class })
@Import({ CallLocals.class, StartupCheckAutoConfiguration.class })
@ImportRuntimeHints({ BuiltInRuntimeHints.class, NodeRuntimeHints.class })
public final class RpcServiceAutoConfiguration {

	@Bean(destroyMethod = "dispose", defaultCandidate = false)
	@ConditionalOnMissingBean(name = "rpcHandlerScheduler")
	Scheduler rpcHandlerScheduler(ApplicationContext application, HandlerProperties properties) {
		if (properties.maxThreads() != null) {
			PropertyChecks.positive(properties.maxThreads(), "rpcnet.server.handlers.max-threads");
		}
		PropertyChecks.positive(properties.queueCapacity(), "rpcnet.server.handlers.queue-capacity");
		RpcThreads threads = RpcThreads.of(application.getClassLoader());
		return Threading.VIRTUAL.isActive(application.getEnvironment()) ? HandlerSchedulers.virtual(threads)
				: HandlerSchedulers.bounded(properties.maxThreads(), properties.queueCapacity(), threads);
	}

	@Bean
	RouteTable rpcRouteTable(ConfigurableApplicationContext application, ServerProperties server,
			HandlerProperties properties, ObjectProvider<PayloadCodec> codecs,
			@Qualifier("rpcHandlerScheduler") Scheduler handlers, ObjectProvider<TlsContexts> tlsContexts,
			ObjectProvider<AccessLogProperties> accessLog, ObjectProvider<CallMonitor> monitors,
			ObjectProvider<AccessRules> rules, ObjectProvider<ClusterReadiness> clusterReadiness,
			ObjectProvider<NodeManagement> management, ObjectProvider<RouteForwarder> forwarder) {
		Supplier<CallMonitor> monitor = () -> CallObservers.monitor(accessLog, application.getEnvironment(), monitors);
		return new RouteTableFactory(application, tlsContexts, monitor, rules, clusterReadiness, management, forwarder)
			.create(server, properties, codecs, handlers);
	}

	@Bean
	ServerRuntime rpcServerRuntime(RouteTable routes, HandlerProperties handlers,
			ObjectProvider<RpcServerInterceptor> interceptors, ObjectProvider<RpcExceptionMapper> mappers,
			ObjectProvider<RejectedCallListener> rejections, NodeProperties node, CallLocals locals,
			ObjectProvider<AccessRules> rules, ObjectProvider<CallGate> gates, ObjectProvider<CallTracer> tracers,
			ObjectProvider<RouteForwarder> forwarder, ObjectProvider<ClusterMembership> membership,
			ConfigurableApplicationContext application) {
		List<RpcServerInterceptor> chain = CallLocalReceiver.before(interceptors.orderedStream(), locals);
		FailureMapper failures = new FailureMapper(mappers.orderedStream().toList(), application);
		return new ServerRuntimeFactory(routes, rules, gates, membership, application.getBeanFactory()).create(handlers,
				node, chain, failures, tracers, rejections, forwarder);
	}

	@Bean
	RequestLimits rpcRequestLimits(ServerProperties properties) {
		return new RequestLimits(properties.maxRequestsPerConnection(), properties.maxConcurrentRequests(),
				new InFlightCalls());
	}

	@Bean
	ConnectionAcceptor rpcConnectionAcceptor(ServerRuntime runtime, RequestLimits limits) {
		return new RpcConnectionAcceptor(runtime, limits);
	}

	@Bean
	NodeMetadataContributor rpcServiceMetadata(RouteTable routes, ObjectProvider<RpcServer> server) {
		return (metadata) -> {
			server.ifAvailable((running) -> metadata.rpcAddress(running.advertisedAddress()));
			routes.contracts().forEach((contract) -> metadata.contract(contract.name(), contract.version()));
		};
	}

}
