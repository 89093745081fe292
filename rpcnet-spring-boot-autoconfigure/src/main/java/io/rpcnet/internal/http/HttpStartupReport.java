package io.rpcnet.internal.http;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.http.HttpProperties;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.settings.RelaxedName;

/**
 * Logs at startup what is offered over HTTP, and warns about a configuration under which
 * calls cannot succeed.
 *
 * @param settings the configuration
 * @param contracts the offered contracts
 * @param authenticator identifies callers
 * @param rules the access rules, or null if the node has none
 * @param routes the exported contracts
 * @param filterChain whether the application has a security filter chain
 */
public record HttpStartupReport(HttpSettings settings, OfferedContracts contracts, HttpAuthenticator authenticator,
		@Nullable AccessRules rules, RouteTable routes, boolean filterChain) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String ISSUER = "'" + JwtProperties.PREFIX + ".issuer-uri'";

	@Override
	public void afterSingletonsInstantiated() {
		HttpProperties properties = this.settings.properties();
		logger.info("Offering {} over HTTP at {}",
				this.contracts.forwards() ? properties.contracts() : this.contracts.ownNames(), this.settings.path());
		properties.contracts().forEach((pattern) -> warnIfUnused(pattern, "rpcnet.http.contracts"));
		properties.anonymous().forEach((pattern) -> warnIfUnused(pattern, "rpcnet.http.anonymous"));
		if (!this.authenticator.verifiesTokens()) {
			warnAboutAuthentication();
		}
		warnAboutDefaultRule();
		warnAboutTimeouts();
	}

	private void warnAboutTimeouts() {
		List<String> routes = this.routes.contracts()
			.stream()
			.flatMap((contract) -> contract.methods().stream())
			.filter((method) -> this.settings.offers(method.service())
					&& method.interaction() == Interaction.REQUEST_RESPONSE)
			.filter((method) -> method.timeout() != null
					&& method.timeout().compareTo(this.settings.timeout().get()) > 0)
			.map(ContractMethod::route)
			.toList();
		if (!routes.isEmpty()) {
			StartupWarning.HTTP_TIMEOUT.report(logger,
					"HTTP calls to {} time out after {} ms, because @RpcMethod(timeout) applies only to typed "
							+ "clients. Raise 'rpcnet.client.timeout', or let callers send the Rpcnet-Timeout header",
					routes, this.settings.timeout().get().toMillis());
		}
	}

	private void warnAboutDefaultRule() {
		List<String> closed = (this.rules != null)
				? this.rules.now()
					.closedByDefault((name) -> this.settings.offers(name) && this.settings.isAnonymous(name))
				: List.of();
		if (!closed.isEmpty()) {
			StartupWarning.HTTP_AUTHENTICATION.report(logger,
					"Anonymous HTTP callers cannot call {}, because the default access rule applies to these methods. "
							+ "To make all methods without a rule public, set 'rpcnet.security.default-rule' to 'permit'",
					closed);
		}
	}

	// The contracts that a director's wildcard will match are not known yet
	private void warnIfUnused(String pattern, String property) {
		boolean forwarded = pattern.contains("*") ? this.contracts.forwards() && !Contract.isBuiltIn(pattern)
				: this.contracts.isForwarded(pattern);
		if (!forwarded && this.contracts.ownNames()
			.stream()
			.noneMatch((name) -> PatternMatchUtils.simpleMatch(pattern, name))) {
			String similar = RelaxedName.similar(pattern, this.contracts.exportedNames());
			StartupWarning.INEFFECTIVE_PROPERTY.reportFor(property, logger,
					"'{}' in '{}' matches no contract that this node can offer over HTTP{}", pattern, property,
					(similar != null && !similar.equals(pattern)) ? ". The most similar contract is '" + similar + "'"
							: "");
		}
	}

	private void warnAboutAuthentication() {
		List<String> patterns = this.settings.properties().contracts();
		boolean forwarded = this.contracts.forwards() && patterns.stream()
			.anyMatch((pattern) -> !this.settings.isAnonymous(pattern) && !this.contracts.ownNames().contains(pattern));
		if (forwarded) {
			StartupWarning.HTTP_AUTHENTICATION.report(logger,
					"HTTP calls to forwarded contracts will be rejected with 401, because this director cannot "
							+ "verify tokens. Set {}, or list public contracts in 'rpcnet.http.anonymous'",
					ISSUER);
		}
		else if (!this.filterChain && !this.contracts.ownNames().stream().allMatch(this.settings::isAnonymous)) {
			StartupWarning.HTTP_AUTHENTICATION.report(logger,
					"HTTP calls will be rejected with 401, because this node cannot authenticate callers. Set {}, "
							+ "add Spring Security, or list public contracts in 'rpcnet.http.anonymous'",
					ISSUER);
		}
	}

}
