package io.rpcnet.service;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.server.route.HandlerSettings;
import io.rpcnet.internal.server.route.InterruptPolicy;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Determines how calls to this node are authorized, and how their handlers run.
 *
 * @param handlers the properties under {@code rpcnet.server.handlers}
 * @param environment contains the properties of each contract
 * @param beans the beans of the application
 */
record RoutePolicies(HandlerProperties handlers, Environment environment, ConfigurableListableBeanFactory beans) {

	private static final Logger logger = LoggerFactory.getLogger(RpcServiceAutoConfiguration.class);

	/** Apply the access rules, argument validation, interrupts and limits. */
	void applyTo(RouteTable routes, Scheduler scheduler) {
		this.beans.getBeanProvider(AccessRules.class).ifAvailable(routes::protect);
		routes.checkRequestParameters(this.handlers.enforceRequestParameters(), this.beans);
		routes.validateArguments(this.beans);
		HandlerSettings settings = HandlerSettings.read(this.environment, routes);
		routes.apply(InterruptPolicy.read(this.handlers, settings, this.beans, routes,
				HandlerSchedulers.isVirtual(scheduler)), settings, this.handlers.earlyRejection());
	}

	/**
	 * Return the gate, or null if callers are not identified. The application fails to
	 * start without a gate only if it has access rules or security properties. Must
	 * follow {@link #applyTo}, which reads the rules.
	 */
	@Nullable CallGate gate() {
		AccessRules access = this.beans.getBeanProvider(AccessRules.class).getIfAvailable();
		boolean set = access != null && access.areSet();
		CallGate gate = (set || BoundProperties.areSet("rpcnet.security", this.environment)
				|| BoundProperties.areSet("spring.security.oauth2.resourceserver.jwt", this.environment))
						? this.beans.getBeanProvider(CallGate.class).getIfAvailable() : optionalGate();
		if (gate == null && set) {
			throw new FailureAnalyzedException("The application has access rules, but no way to authenticate callers.",
					"Add the dependency org.springframework.security:spring-security-oauth2-jose.");
		}
		return gate;
	}

	// An application may have several token decoders, each for some of its web pages, so
	// that no gate can be chosen. It still starts if no rule needs the caller's identity
	private @Nullable CallGate optionalGate() {
		try {
			return this.beans.getBeanProvider(CallGate.class).getIfAvailable();
		}
		catch (BeansException ex) {
			StartupWarning.UNVERIFIED_TOKENS.report(logger,
					"The caller's identity is not available to handlers and method security, because no token "
							+ "can be verified: {}",
					Printable.text(ex.getMostSpecificCause().getMessage()));
			return null;
		}
	}

}
