package io.rpcnet.internal.settings;

import java.util.stream.Stream;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Implements {@link ConditionalOnForwarding}.
 */
public final class OnForwardingCondition extends SpringBootCondition {

	public static final String FORWARD = "rpcnet.director.forward";

	// Needs the other one, which the director says when it starts
	private static final String OVERFLOW = "rpcnet.director.overflow";

	public static boolean isMatch(Environment environment) {
		if (!BoundProperties.areSet("rpcnet.director", environment)) {
			return false;
		}
		Binder binder = Binder.get(environment);
		return Stream.of(FORWARD, OVERFLOW)
			.anyMatch((key) -> binder.bind(key, String[].class).orElse(new String[0]).length > 0);
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionMessage.Builder message = ConditionMessage.forCondition(ConditionalOnForwarding.class);
		boolean match = isMatch(context.getEnvironment());
		return new ConditionOutcome(match,
				message.because("'" + FORWARD + "' " + (match ? "names a contract" : "is not set")));
	}

}
