package io.rpcnet.transport;

import java.time.InstantSource;
import java.util.Map;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.internal.connection.RSocketRpcServer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.operations.endpoint.HealthGroupPostProcessor;
import io.rpcnet.internal.operations.endpoint.TransportHealthIndicator;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.tls.RpcCertificates;

/**
 * Auto-configuration of the RPC listener's health indicator, which is part of the
 * liveness group.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = TransportAutoConfiguration.class,
		afterName = "org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration")
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(RpcServer.class)
@ConditionalOnEnabledHealthIndicator("rpcnet")
public final class TransportHealthAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "rpcnetHealthIndicator")
	TransportHealthIndicator rpcnetHealthIndicator(RpcServer server, ObjectProvider<EventLoops> loops,
			ObjectProvider<TlsContexts> tls, ObjectProvider<RpcCertificates> certificates) {
		// An application's own listener may use other event loops: do not create ours
		EventLoops used = (server instanceof RSocketRpcServer) ? loops.getIfAvailable() : null;
		// Invalid properties must fail the startup, not the first liveness probe
		tls.getIfAvailable();
		return new TransportHealthIndicator(server, () -> (used != null) ? used.running() : Map.of(),
				CertificateReport.of(tls, certificates), InstantSource.system());
	}

	@Configuration(value = "rpcnetHealthGroup", proxyBeanMethods = false)
	@ConditionalOnClass(Endpoint.class)
	record HealthGroup(ObjectProvider<HealthEndpointProperties> health) implements HealthEndpointGroupsPostProcessor {

		@Override
		public HealthEndpointGroups postProcessHealthEndpointGroups(HealthEndpointGroups groups) {
			return new HealthGroupPostProcessor("liveness", "rpcnet", this.health).apply(groups);
		}

	}

}
