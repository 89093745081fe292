package io.rpcnet.internal.check.service;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReadinessGroupCheck}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReadinessGroupCheckTests {

	private static final String INCLUDE = "--management.endpoint.health.group.readiness.include=";

	private static final Pattern WARNING = Pattern
		.compile("\\[ineffective-property:rpcnet.lifecycle.readiness-mode/(.+)]");

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.server.enabled=true", "rpcnet.lifecycle.readiness-mode=strict");

	@Test
	void otherMembersAreReported(CapturedOutput output) {
		this.nodes.start(Shop.class, INCLUDE + "readinessState,rpcnetCluster,diskSpace,broker,caches/prices");
		assertThat(reported(output)).containsExactlyInAnyOrder("diskSpace", "broker", "caches/prices");
	}

	@ParameterizedTest
	@ValueSource(strings = { "required-contracts=shop.Tax", "min-workers=2" })
	@Tag("slow")
	void clusterIsReportedIfItRequiresOtherNodes(String requirement, CapturedOutput output) {
		this.nodes.start(Shop.class, "--rpcnet.cluster.readiness." + requirement);
		assertThat(reported(output)).containsExactly("rpcnetCluster");
	}

	@Test
	@Tag("slow")
	void defaultGroupAndOtherModesAreNotReported(CapturedOutput output) {
		this.nodes.start(Shop.class);
		this.nodes.start(Shop.class, INCLUDE + "*", "--rpcnet.lifecycle.readiness-mode=last-resort");
		assertThat(reported(output)).isEmpty();
	}

	private static List<String> reported(CapturedOutput output) {
		return WARNING.matcher(output.getAll()).results().map((found) -> found.group(1)).toList();
	}

	@EnableAutoConfiguration
	static class Shop {

		@Bean
		ReactiveHealthIndicator broker() {
			return () -> Mono.just(Health.up().build());
		}

		@Bean
		CompositeHealthContributor caches() {
			HealthIndicator up = () -> Health.up().build();
			return CompositeHealthContributor.fromMap(Map.of("prices", up, "photos", up));
		}

	}

}
