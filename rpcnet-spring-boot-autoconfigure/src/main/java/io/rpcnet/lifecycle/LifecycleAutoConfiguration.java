package io.rpcnet.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.metadata.OwnNode;
import io.rpcnet.internal.condition.ConditionalOnRpcNode;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness.Application;
import io.rpcnet.internal.operations.lifecycle.CoordinatedDrain;
import io.rpcnet.internal.operations.lifecycle.DrainedNode;
import io.rpcnet.internal.operations.lifecycle.ReadinessGroup;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wiring.ServerNotices;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of the application's readiness for calls, and of draining, on
 * request and when the application stops.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { RpcServiceAutoConfiguration.class, TransportAutoConfiguration.class,
		ClusterAutoConfiguration.class, RpcClientAutoConfiguration.class })
@ConditionalOnRpcNode
@EnableConfigurationProperties(LifecycleProperties.class)
@OncePer({ RpcServer.class, ClusterMembership.class })
public final class LifecycleAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(RpcDrain.class);

	private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

	private static final String HEALTH_GROUPS = "org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups";

	private static final Duration USUAL_PHASE_TIMEOUT = Duration.ofSeconds(30);

	@Bean
	ApplicationReadiness rpcApplicationReadiness(LifecycleProperties properties,
			ConfigurableApplicationContext context) {
		ChildEvents fromChild = new ChildEvents(context);
		context.addApplicationListener(fromChild);
		Application application = new Application(runners(context), fromChild, () -> indicators(context));
		return new ApplicationReadiness(properties.readinessMode(), application, server(context),
				RpcScheduler.TIMERS::get);
	}

	private static @Nullable List<String> runners(ApplicationContext context) {
		if (!OwnBeans.contain(ApplicationArguments.class, context)) {
			return null;
		}
		List<String> names = new ArrayList<>(
				List.of(context.getBeanNamesForType(ApplicationRunner.class, true, false)));
		names.addAll(List.of(context.getBeanNamesForType(CommandLineRunner.class, true, false)));
		return OwnBeans.declaredNames(names.toArray(new String[0]));
	}

	private static Flux<List<String>> indicators(ApplicationContext context) {
		if (!ClassUtils.isPresent(HEALTH_GROUPS, context.getClassLoader())) {
			return Flux.just(List.of());
		}
		return ReadinessGroup.watch(context.getBeanProvider(HealthEndpointGroups.class),
				context.getBeanProvider(HealthContributorRegistry.class),
				context.getBeanProvider(ReactiveHealthContributorRegistry.class));
	}

	private static @Nullable BiConsumer<NodeReadiness, @Nullable String> server(ApplicationContext context) {
		ServerNotices notices = OwnBeans.provider(ServerNotices.class, context).getIfAvailable();
		if (notices == null) {
			return null;
		}
		RequestLimits limits = OwnBeans.provider(RequestLimits.class, context).getIfAvailable();
		return (state, reason) -> {
			if (limits != null) {
				limits.inFlight().setRefusal((state == NodeReadiness.REFUSING) ? reason : null);
			}
			notices.readiness().setApplication(state, reason);
		};
	}

	@Bean
	@ConditionalOnMissingBean(RpcDrain.class)
	CoordinatedDrain rpcDrain(LifecycleProperties properties, ObjectProvider<OwnNode> member,
			ObjectProvider<RpcServer> server, ObjectProvider<ServerNotices> notices,
			ObjectProvider<ClusterReadiness> readiness, ObjectProvider<RequestLimits> limits,
			ApplicationReadiness application, ApplicationContext context) {
		requireNotNegative(properties.drainTimeout(), "drain-timeout");
		requireNotNegative(properties.streamDrainTimeout(), "stream-drain-timeout");
		ServerNotices announced = notices.getIfAvailable();
		ClusterReadiness judge = readiness.getIfAvailable();
		RequestLimits limited = limits.getIfAvailable();
		DrainNotices callers = (announced != null) ? announced.drain() : new DrainNotices();
		InFlightCalls calls = (limited != null) ? limited.inFlight() : new InFlightCalls();
		DrainedNode node = new DrainedNode(member.getIfAvailable(), server.getIfAvailable(), callers, calls,
				(ready) -> {
					if (judge != null) {
						judge.setAccepting(ready);
					}
					// The end of a drain does not make a starting application ready
					publish(context, ready && application.isAccepting());
				});
		Duration phaseTimeout = Binder.get(context.getEnvironment())
			.bind(PHASE_TIMEOUT, Duration.class)
			.orElse(USUAL_PHASE_TIMEOUT);
		return new CoordinatedDrain(node, properties, phaseTimeout);
	}

	private static void requireNotNegative(Duration timeout, String key) {
		PropertyChecks.require(!timeout.isNegative(), "rpcnet.lifecycle." + key, timeout,
				"It must be zero or longer: calls that are still in flight after this time are cut off.");
	}

	private static void publish(ApplicationEventPublisher publisher, boolean ready) {
		try {
			AvailabilityChangeEvent.publish(publisher, RpcDrain.class,
					ready ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC);
		}
		catch (RuntimeException ex) {
			logger.warn("A readiness listener failed. Draining continues", ex);
		}
	}

	@Configuration(value = "rpcReadinessMetrics", proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	record ReadinessMetrics(ApplicationReadiness application, ObjectProvider<RpcDrain> drain) implements MeterBinder {

		@Override
		public void bindTo(MeterRegistry registry) {
			Gauge
				.builder("rpc.node.draining", this.drain,
						(drains) -> drains.stream().anyMatch((node) -> node.state() != RpcDrain.State.ACTIVE) ? 1 : 0)
				.description("1 if the node is draining or drained, and otherwise 0")
				.register(registry);
			Gauge.builder("rpc.node.ready", this.application, (state) -> state.isReady() ? 1 : 0)
				.description("1 if callers treat the application as ready, and otherwise 0")
				.register(registry);
		}

	}

}
