package io.rpcnet.observability;

import io.micrometer.core.instrument.Clock;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Primary;

import io.rpcnet.internal.condition.OnDefaultClockCondition;
import io.rpcnet.internal.observability.EventLoopClock;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of the clock for all meter registries, if
 * {@code rpcnet.metrics.event-loop-clock} is true. The clock behaves like Spring Boot's,
 * except on RPC event loops: see {@link EventLoopClock}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = TransportAutoConfiguration.class, afterName = OnDefaultClockCondition.METRICS)
@ConditionalOnClass(Clock.class)
@ConditionalOnBooleanProperty("rpcnet.metrics.event-loop-clock")
public final class RpcClockAutoConfiguration {

	@Bean
	@Primary
	@Conditional(OnDefaultClockCondition.class)
	EventLoopClock rpcMeterClock() {
		return new EventLoopClock();
	}

}
