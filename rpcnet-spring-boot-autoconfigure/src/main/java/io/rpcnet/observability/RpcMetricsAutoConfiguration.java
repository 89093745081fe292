package io.rpcnet.observability;

import java.util.Map;
import java.util.function.IntSupplier;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.balancer.OpenConnections;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.observability.MeterCounts;
import io.rpcnet.internal.observability.MeteredCalls;
import io.rpcnet.internal.observability.MeteredNodes;
import io.rpcnet.internal.observability.RejectionMetrics;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.transport.RpcServer;

/**
 * Auto-configuration of the meters for calls. No meter is registered before there is a
 * service or a client.
 *
 * @since 0.1.0
 */
@AutoConfiguration(afterName = {
		"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
		"org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnSingleCandidate(MeterRegistry.class)
@Lazy
public final class RpcMetricsAutoConfiguration {

	@Bean
	MeteredCalls rpcMeteredCalls(MeterRegistry registry, ObjectProvider<RpcServer> server,
			ObjectProvider<OpenConnections> opened) {
		IntSupplier accepted = () -> server.stream().mapToInt(RpcServer::connections).sum();
		IntSupplier made = () -> opened.stream().mapToInt(OpenConnections::count).sum();
		return new MeteredCalls(registry, Map.of(Side.SERVER, accepted, Side.CLIENT, made));
	}

	@Bean
	@ConditionalOnMissingBean(NodeMonitor.Source.class)
	MeteredNodes rpcMeteredNodes(MeterRegistry registry) {
		return new MeteredNodes(registry, RpcScheduler.TIMERS.get());
	}

	@Bean
	CountedCalls rpcCountedCalls(MeterRegistry registry) {
		return new MeterCounts(registry);
	}

	@Bean
	RejectionMetrics rpcRefusalMeter(MeterRegistry registry) {
		return new RejectionMetrics(registry);
	}

}
