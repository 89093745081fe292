package io.rpcnet.internal.gossip;

import java.lang.reflect.Constructor;

import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.test.context.support.TestPropertySourceUtils;

import io.rpcnet.aot.GenerationContexts;
import io.rpcnet.cluster.ClusterAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GossipRuntimeHints}.
 */
class GossipRuntimeHintsTests {

	@Test
	void allGossipMessageTypesCanBeInstantiated() {
		GenerationContext generation = process("rpcnet.cluster.enabled=true");
		assertThat(WireKind.constructors()).hasSize(9)
			.allSatisfy((Constructor<?> constructor) -> assertThat(generation.getRuntimeHints())
				.matches(RuntimeHintsPredicates.reflection().onConstructorInvocation(constructor)));
		assertThat(generation.getRuntimeHints())
			.matches(RuntimeHintsPredicates.reflection().onConstructorInvocation(PartitionCheck.EVENT));
		assertThat(generation.getRuntimeHints()).matches(RuntimeHintsPredicates.reflection()
			.onType(TypeReference.of("io.scalecube.cluster.fdetector.PingData$AckType")));
	}

	@Test
	void whenThereIsNoClusterThenThereAreNoHints() {
		GenerationContext generation = process("rpcnet.cluster.enabled=false");
		assertThat(WireKind.constructors())
			.allSatisfy((Constructor<?> constructor) -> assertThat(generation.getRuntimeHints())
				.matches(RuntimeHintsPredicates.reflection().onType(constructor.getDeclaringClass()).negate()));
	}

	private static GenerationContext process(String property) {
		GenerationContext generation = GenerationContexts.inMemory();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertySourceUtils.addInlinedPropertiesToEnvironment(context, property);
			context.register(ClusterAutoConfiguration.class);
			new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		}
		return generation;
	}

}
