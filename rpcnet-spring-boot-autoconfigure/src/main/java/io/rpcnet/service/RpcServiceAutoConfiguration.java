package io.rpcnet.service;

import java.time.Duration;
import java.util.List;

import io.micrometer.context.ContextRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeMetadataContributor;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.export.BuiltInRuntimeHints;
import io.rpcnet.internal.export.CatalogService;
import io.rpcnet.internal.export.ControllerFeatures;
import io.rpcnet.internal.export.HealthService;
import io.rpcnet.internal.export.NonServiceBeans;
import io.rpcnet.internal.export.RetryableContracts;
import io.rpcnet.internal.export.ServiceBean;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.export.UnannotatedExceptions;
import io.rpcnet.internal.log.MdcAccessor;
import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.NodeReport;
import io.rpcnet.internal.operations.NodeRuntimeHints;
import io.rpcnet.internal.operations.NodeService;
import io.rpcnet.internal.operations.RemoteNodeClient;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.schema.ContractSchemas;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.CallerContexts;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.FailureMapper;
import io.rpcnet.internal.server.RpcConnectionAcceptor;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.server.route.HandlerLimits;
import io.rpcnet.internal.server.route.HandlerSettings;
import io.rpcnet.internal.server.route.InterruptPolicy;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.server.route.RoutedServices;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.tls.TlsContexts;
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
@ImportRuntimeHints({ BuiltInRuntimeHints.class, NodeRuntimeHints.class })
public final class RpcServiceAutoConfiguration {

	@Bean(destroyMethod = "dispose", defaultCandidate = false)
	@ConditionalOnMissingBean(name = "rpcHandlerScheduler")
	Scheduler rpcHandlerScheduler(Environment environment, HandlerProperties properties) {
		if (properties.maxThreads() != null) {
			PropertyChecks.positive(properties.maxThreads(), "rpcnet.server.handlers.max-threads");
		}
		PropertyChecks.positive(properties.queueCapacity(), "rpcnet.server.handlers.queue-capacity");
		return Threading.VIRTUAL.isActive(environment) ? HandlerSchedulers.virtual()
				: HandlerSchedulers.bounded(properties.maxThreads(), properties.queueCapacity());
	}

	@Bean
	RouteTable rpcRouteTable(ConfigurableListableBeanFactory beans, ObjectProvider<PayloadCodec> codecs,
			@Qualifier("rpcHandlerScheduler") Scheduler handlers, ObjectProvider<ClusterReadiness> readiness,
			ApplicationContext application, ObjectProvider<TlsContexts> tlsContexts, ServerProperties server,
			ObjectProvider<CallMonitor> monitors, ObjectProvider<RouteForwarder> forwarders,
			ObjectProvider<NodeReport> report, ObjectProvider<NodeControl> control,
			ObjectProvider<RemoteNodeClient> others) {
		if (server.ssl().enabled()) {
			tlsContexts.ifAvailable(TlsContexts::openAhead);
		}
		List<ServiceBean> services = ServiceBeans.in(beans);
		NonServiceBeans.check(beans, services);
		RouteTable routes = new RouteTable(services,
				PayloadCodecs.with(codecs.orderedStream().toList(), new ApplicationJackson(beans)), handlers,
				CallMonitor.of(monitors.orderedStream().toList()));
		boolean mapped = beans.getBeanNamesForType(RpcExceptionMapper.class, true, false).length > 0;
		services.forEach((service) -> ControllerFeatures.check(service.type().get(), mapped));
		routes.addBuiltIn(new HealthService(application.getEnvironment().getProperty("spring.application.version"),
				() -> Duration.ofMillis(System.currentTimeMillis() - application.getStartupDate()),
				readiness::getObject));
		NodeService node = new NodeService(report::getObject, control::getObject, others::getObject);
		routes.addBuiltIn(node, NodeService.RULES);
		routes.addBuiltIn(
				new CatalogService(
						routes::allContracts, (mapper, contract) -> new ContractSchemas(mapper, beans)
							.describe(contract, routes.serviceType(contract)),
						forwarders::stream, node::askForContract));
		return routes;
	}

	@Bean
	ApplicationListener<ApplicationReadyEvent> rpcFormatPreparation(RouteTable routes) {
		return (ready) -> routes.prepareFormats();
	}

	@Bean
	RpcServices rpcServices(RouteTable routes) {
		return new RoutedServices(routes);
	}

	@Bean
	RetryableContracts rpcRetryableContracts(RouteTable routes, ConfigurableListableBeanFactory beans) {
		return new RetryableContracts(routes.contracts(), beans);
	}

	@Bean
	UnannotatedExceptions rpcUnannotatedExceptions(RouteTable routes) {
		return new UnannotatedExceptions(routes.contracts());
	}

	@Bean
	Callers rpcCallers() {
		return new Callers();
	}

	@Bean
	ServerRuntime rpcServerRuntime(RouteTable routes, ObjectProvider<RpcServerInterceptor> interceptors,
			ObjectProvider<RpcExceptionMapper> mappers, ObjectProvider<CallTracer> tracers,
			ObjectProvider<ClusterMembership> membership, NodeProperties node, ObjectProvider<AccessRules> rules,
			ObjectProvider<CallGate> gate, ObjectProvider<RejectedCallListener> refusals,
			ObjectProvider<RouteForwarder> forwarder, Environment environment, ConfigurableListableBeanFactory beans,
			Callers callers, ApplicationContext messages, HandlerProperties handlers,
			@Qualifier("rpcHandlerScheduler") Scheduler scheduler) {
		rules.ifAvailable(routes::protect);
		routes.validateArguments(beans);
		HandlerSettings settings = HandlerSettings.read(environment, routes);
		routes.apply(InterruptPolicy.read(handlers, settings, beans, routes, HandlerSchedulers.isVirtual(scheduler)),
				new HandlerLimits(settings), handlers.earlyRejection());
		return new ServerRuntime(routes, interceptors.orderedStream().toList(),
				new FailureMapper(mappers.orderedStream().toList(), messages),
				tracers.stream().filter(CallTracer::isActive).findFirst().orElse(null),
				CallGateResolver.resolve(rules.getIfAvailable(), gate, environment), CallerContexts.in(beans),
				refusals.orderedStream().toList(), forwarder.getIfAvailable(), new NodeLabel(membership, node), callers,
				new DroppedOneWayCalls(Side.SERVER, routes.monitor()),
				new HandlerScopeReader(beans).read(handlers, routes.contracts()));
	}

	@Bean
	InFlightCalls rpcOpenCalls() {
		return new InFlightCalls();
	}

	@Bean
	RequestLimits rpcRequestLimits(ServerProperties properties, InFlightCalls open) {
		return new RequestLimits(properties.maxRequestsPerConnection(), properties.maxConcurrentRequests(), open);
	}

	@Bean
	ConnectionAcceptor rpcConnectionAcceptor(ServerRuntime runtime, RequestLimits limits) {
		MdcAccessor.register(ContextRegistry.getInstance());
		Schedulers.onScheduleHook("rpcnet", InternalRpcContext::propagateMdc);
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
