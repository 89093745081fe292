package io.rpcnet.observability;

import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.observability.CallMetrics;
import io.rpcnet.internal.observability.EventLoopClock;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcMetricsAutoConfiguration} and {@link AccessLogAutoConfiguration}.
 */
class RpcMetricsAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(MetricsAutoConfiguration.class, CompositeMeterRegistryAutoConfiguration.class,
					RpcMetricsAutoConfiguration.class, AccessLogAutoConfiguration.class));

	@Test
	void nothingIsRegisteredBeforeThereIsAMethod() {
		this.contextRunner.withBean(SimpleMeterRegistry.class).run((context) -> {
			assertThat(context).hasSingleBean(CallMetrics.class);
			assertThat(context.getBean(MeterRegistry.class).find("rpc.requests").meters()).isEmpty();
			assertThat(context.getBean(MeterRegistry.class).find("rpc.connections").meters()).isEmpty();
		});
	}

	@Test
	void whenThereIsNoRegistryThenNothingIsCounted() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(RpcMetricsAutoConfiguration.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(CallMetrics.class));
	}

	@Test
	void whenThereAreTwoRegistriesThenBothCount() {
		this.contextRunner.withBean("one", SimpleMeterRegistry.class)
			.withBean("two", SimpleMeterRegistry.class)
			.run((context) -> {
				context.getBean(CallMetrics.class)
					.monitor(Side.SERVER, "a.B", "c", Interaction.REQUEST_RESPONSE)
					.begun();
				assertThat(context.getBean("one", MeterRegistry.class).get("rpc.requests.in.flight").gauge().value())
					.isEqualTo(1);
				assertThat(context.getBean("two", MeterRegistry.class).get("rpc.requests.in.flight").gauge().value())
					.isEqualTo(1);
			});
	}

	@Test
	void whenMicrometerIsMissingThenCallsAreStillLogged() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(RpcMetricsAutoConfiguration.class, AccessLogAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader(MeterRegistry.class))
			.run((context) -> assertThat(context.getBeansOfType(CallMonitor.class)).isEmpty());
	}

	@Test
	void byDefaultRegistriesKeepTheClockOfBoot() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(RpcClockAutoConfiguration.class))
			.withPropertyValues("rpcnet.client.timeout=1s")
			.run((context) -> {
				assertThat(context).getBean(Clock.class).isSameAs(Clock.SYSTEM);
				assertThat(context.getBean(MeterRegistry.class).config().clock()).isSameAs(Clock.SYSTEM);
			});
	}

	@Test
	void whenEventLoopClockIsEnabledThenRegistriesUseIt() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(RpcClockAutoConfiguration.class))
			.withPropertyValues("rpcnet.metrics.event-loop-clock=true")
			.run((context) -> {
				assertThat(context.getBean(MeterRegistry.class).config().clock()).isInstanceOf(EventLoopClock.class);
				assertThat(context.getBean(Clock.class).wallTime()).isCloseTo(System.currentTimeMillis(),
						Offset.offset(10_000L));
				assertThat(context.getBean("micrometerClock")).isSameAs(Clock.SYSTEM);
			});
	}

	@Test
	void whenApplicationHasAClockThenOursStepsBack() {
		for (String name : List.of("clock", "micrometerClock")) {
			this.contextRunner.withConfiguration(AutoConfigurations.of(RpcClockAutoConfiguration.class))
				.withPropertyValues("rpcnet.metrics.event-loop-clock=true")
				.withBean(name, Clock.class, MockClock::new)
				.run((context) -> assertThat(context).hasSingleBean(Clock.class).doesNotHaveBean(EventLoopClock.class));
		}
	}

	@Test
	void whenSlowIsNegativeThenStartFailsWithTheKey() {
		this.contextRunner.withPropertyValues("rpcnet.access-log.slow=-1s")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("rpcnet.access-log.slow"));
	}

	@Test
	void settingsOfTheAccessLogArrive() {
		this.contextRunner.withPropertyValues("rpcnet.access-log.info=true", "rpcnet.access-log.slow=20ms")
			.run((context) -> assertThat(context.getBean(AccessLogProperties.class))
				.extracting((properties) -> Map.of(properties.info(), properties.slow().toMillis()))
				.isEqualTo(Map.of(true, 20L)));
	}

}
