package io.rpcnet.observability;

import java.util.Map;
import java.util.function.IntSupplier;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.observability.CallMetrics;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.internal.wiring.CreatedBeans;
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
	@Fallback
	CallMetrics rpcMeteredCalls(MeterRegistry registry, ObjectProvider<RpcServer> server,
			ConfigurableListableBeanFactory beans) {
		IntSupplier accepted = () -> server.stream().mapToInt(RpcServer::connections).sum();
		CreatedBeans<ClientRuntime> clients = new CreatedBeans<>(ClientRuntime.class, beans);
		IntSupplier made = () -> clients.get().stream().mapToInt(ClientRuntime::openConnections).sum();
		return new CallMetrics(registry, Map.of(Side.SERVER, accepted, Side.CLIENT, made));
	}

}
