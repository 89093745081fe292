package io.rpcnet.service;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.codec.ApplicationJacksonFactory;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.export.CatalogService;
import io.rpcnet.internal.export.HealthService;
import io.rpcnet.internal.export.NonServiceBeans;
import io.rpcnet.internal.export.ServiceBean;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.NodeService;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.schema.ContractSchemas;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.server.route.ArgumentChecksFactory;
import io.rpcnet.internal.server.route.HandlerSettings;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.ListedErrorsReader;
import io.rpcnet.transport.ServerProperties;

/**
 * Creates the routes of the application's services and of the built-in ones. Built-in
 * services obtain their beans on first use, because these depend on the routes.
 *
 * @param application contains the services, and the beans that configure them
 * @param tlsContexts provides TLS
 * @param monitor returns the monitor of incoming calls
 * @param rules the access rules, missing if the application has excluded them
 * @param readiness the state that {@code rpcnet.Health} reports
 * @param management the views and actions of {@code rpcnet.Node}
 * @param forwarder the contracts that a director adds to {@code rpcnet.Catalog}
 */
record RouteTableFactory(ConfigurableApplicationContext application, ObjectProvider<TlsContexts> tlsContexts,
		Supplier<CallMonitor> monitor, ObjectProvider<AccessRules> rules, ObjectProvider<ClusterReadiness> readiness,
		ObjectProvider<NodeManagement> management, ObjectProvider<RouteForwarder> forwarder) {

	/**
	 * Create the routes.
	 * @param handlers the scheduler of blocking handlers
	 */
	RouteTable create(ServerProperties server, HandlerProperties properties, ObjectProvider<PayloadCodec> codecs,
			Scheduler handlers) {
		ConfigurableListableBeanFactory beans = this.application.getBeanFactory();
		// The switch also turns off the background initialization of Spring Boot
		if (server.ssl().enabled() && !Boolean.getBoolean("spring.backgroundpreinitializer.ignore")) {
			this.tlsContexts.ifAvailable(TlsContexts::openAhead);
		}
		List<ServiceBean> services = ServiceBeans.in(beans);
		NonServiceBeans.check(beans, services);
		RouteTable routes = new RouteTable(services,
				PayloadCodecs.with(codecs.orderedStream().toList(), ApplicationJacksonFactory.create(beans)),
				ListedErrorsReader.read(this.application.getEnvironment(), beans.getBeanClassLoader()), handlers,
				this.monitor.get());
		addBuiltInServices(routes, beans);
		this.rules.ifAvailable(routes::protect);
		new ArgumentChecksFactory(beans).install(routes, properties);
		routes.apply(properties, HandlerSettings.read(this.application.getEnvironment(), routes));
		routes.watchHiddenQueues(properties.adaptiveLimit());
		this.application.addApplicationListener(new FormatPreparation(routes));
		return routes;
	}

	private void addBuiltInServices(RouteTable routes, BeanFactory beans) {
		routes.addBuiltIn(new HealthService(this.application.getEnvironment().getProperty("spring.application.version"),
				() -> Duration.ofMillis(System.currentTimeMillis() - this.application.getStartupDate()),
				this.readiness::getObject));
		NodeService node = new NodeService(this.management::getObject);
		routes.addBuiltIn(node, NodeService.RULES);
		routes.addBuiltIn(
				new CatalogService(
						routes::allContracts, (mapper, contract) -> new ContractSchemas(mapper, beans)
							.describe(contract, routes.serviceType(contract)),
						this.forwarder::stream, node::askForContract));
	}

}
