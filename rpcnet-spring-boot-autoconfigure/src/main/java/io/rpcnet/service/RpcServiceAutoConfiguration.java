package io.rpcnet.service;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
import io.rpcnet.cluster.NodeMetadataContributor;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.export.BuiltInRuntimeHints;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.operations.NodeRuntimeHints;
import io.rpcnet.internal.security.CallerContexts;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.server.CallLocalReceiver;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.FailureMapper;
import io.rpcnet.internal.server.LabelSource;
import io.rpcnet.internal.server.RpcConnectionAcceptor;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.server.route.RoutedServices;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.thread.RpcThreads;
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
@Import(CallLocals.class)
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
			ObjectProvider<PayloadCodec> codecs, @Qualifier("rpcHandlerScheduler") Scheduler handlers) {
		return new RouteTableFactory(application).create(server, codecs, handlers);
	}

	@Bean
	ServiceChecks rpcServiceChecks(RouteTable routes, ConfigurableListableBeanFactory beans) {
		return new ServiceChecks(routes, beans);
	}

	@Bean
	RpcServices rpcServices(RouteTable routes) {
		return new RoutedServices(routes);
	}

	@Bean
	ServerRuntime rpcServerRuntime(RouteTable routes, HandlerProperties handlers,
			ObjectProvider<RpcServerInterceptor> interceptors, ObjectProvider<RpcExceptionMapper> mappers,
			ObjectProvider<RejectedCallListener> rejections, NodeProperties node,
			ConfigurableApplicationContext application) {
		ConfigurableListableBeanFactory beans = application.getBeanFactory();
		RoutePolicies policies = new RoutePolicies(handlers, application.getEnvironment(), beans);
		return new ServerRuntime(routes,
				CallLocalReceiver.before(interceptors.orderedStream(), beans.getBean(CallLocals.class)),
				new FailureMapper(mappers.orderedStream().toList(), application), CallObservers.tracer(beans),
				policies.gate(), CallerContexts.in(beans), rejections.orderedStream().toList(),
				beans.getBeanProvider(RouteForwarder.class).getIfAvailable(), label(node, beans), new Callers(),
				new DroppedOneWayCalls(Side.SERVER, routes.monitor()),
				new HandlerScopeReader(beans).read(handlers, routes.contracts()));
	}

	// Membership is looked up on first use, because it depends on the listener, and only
	// once, because each HTTP request needs the label
	private static LabelSource label(NodeProperties node, BeanFactory beans) {
		Lazy<LabelSource> source = new Lazy<>(() -> {
			ClusterMembership membership = beans.getBeanProvider(ClusterMembership.class).getIfAvailable();
			return (membership != null) ? () -> membership.self().label() : node::label;
		});
		return () -> source.get().label();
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
