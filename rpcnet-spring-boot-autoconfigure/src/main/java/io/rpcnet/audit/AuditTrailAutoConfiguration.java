package io.rpcnet.audit;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.internal.condition.ConditionalOnRpcNode;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of the audit trail. The audit trail is created when the first event
 * is recorded.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { ClusterAutoConfiguration.class, TransportAutoConfiguration.class })
@ConditionalOnRpcNode
public final class AuditTrailAutoConfiguration {

	@Bean
	@Lazy
	AuditTrail rpcAuditTrail(ApplicationContext application) {
		RpcThreads threads = RpcThreads.of(application.getClassLoader());
		if (!ClassUtils.isPresent("org.springframework.boot.actuate.audit.listener.AuditApplicationEvent",
				application.getClassLoader())) {
			return new AuditTrail(null, threads);
		}
		// Actuator stores the events in the application's repository. The cast keeps the
		// verifier from loading its class
		return new AuditTrail((time, principal, type, data) -> application
			.publishEvent((Object) new AuditApplicationEvent(time, principal, type, data)), threads);
	}

}
