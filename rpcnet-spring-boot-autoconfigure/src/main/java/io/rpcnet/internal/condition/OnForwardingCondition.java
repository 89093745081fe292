package io.rpcnet.internal.condition;

import java.util.stream.Stream;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.settings.BoundProperties;

/**
 * Implements {@link ConditionalOnForwarding}.
 */
final class OnForwardingCondition extends SpringBootCondition {

	private static final String FORWARD = "rpcnet.director.forward";

	// Also matches, so that the director can report that FORWARD is missing
	private static final String OVERFLOW = "rpcnet.director.overflow";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return byProperties(context.getEnvironment());
	}

	static ConditionOutcome byProperties(Environment environment) {
		boolean match = BoundProperties.areSet("rpcnet.director", environment)
				&& Stream.of(FORWARD, OVERFLOW).anyMatch((name) -> !BoundProperties.list(name, environment).isEmpty());
		return new ConditionOutcome(match, "'" + FORWARD + (match ? "' is set" : "' is not set"));
	}

}
