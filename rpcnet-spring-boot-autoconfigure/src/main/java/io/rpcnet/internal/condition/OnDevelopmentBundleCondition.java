package io.rpcnet.internal.condition;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.tls.TlsContexts;

/**
 * Matches unless {@code rpcnet.server.ssl.bundle} names another bundle than the one of
 * development mode.
 */
public final class OnDevelopmentBundleCondition extends SpringBootCondition {

	private static final String BUNDLE = "rpcnet.server.ssl.bundle";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		String bundle = context.getEnvironment().getProperty(BUNDLE);
		return new ConditionOutcome(isDevelopment(bundle),
				ConditionMessage.of("'%s' is '%s'", BUNDLE, String.valueOf(bundle)));
	}

	public static boolean isDevelopment(@Nullable String bundle) {
		return !StringUtils.hasText(bundle) || bundle.equals(TlsContexts.DEVELOPMENT_BUNDLE);
	}

}
