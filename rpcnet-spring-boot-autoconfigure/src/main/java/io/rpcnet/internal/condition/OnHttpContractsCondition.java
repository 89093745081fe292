package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.settings.BoundProperties;

/**
 * Matches when {@code rpcnet.http.contracts} lists a contract.
 */
public final class OnHttpContractsCondition extends SpringBootCondition {

	private static final String CONTRACTS = "rpcnet.http.contracts";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Environment environment = context.getEnvironment();
		boolean match = BoundProperties.areSet("rpcnet.http", environment)
				&& !BoundProperties.list(CONTRACTS, environment).isEmpty();
		return new ConditionOutcome(match, ConditionMessage.of("'%s' lists a contract: %s", CONTRACTS, match));
	}

}
