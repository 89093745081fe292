package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.http.HttpProperties;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.http.HttpAuthenticator;
import io.rpcnet.internal.http.HttpGateway;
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
		@Nullable AccessRules rules, RouteTable routes, boolean filterChain) implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String ISSUER = "'" + JwtProperties.PREFIX + ".issuer-uri'";

	@Override
	public List<Finding> check(ApplicationView application) {
		List<Finding> findings = new ArrayList<>();
		HttpProperties properties = this.settings.properties();
		logger.info("Offering {} over HTTP at {}",
				this.contracts.forwards() ? properties.contracts() : this.contracts.ownNames(), this.settings.path());
		properties.contracts().forEach((pattern) -> warnIfUnused(pattern, "rpcnet.http.contracts", findings));
		properties.anonymous().forEach((pattern) -> warnIfUnused(pattern, "rpcnet.http.anonymous", findings));
		if (!this.authenticator.verifiesTokens()) {
			warnAboutAuthentication(findings);
		}
		warnAboutDefaultRule(findings);
		warnAboutTimeouts(findings);
		this.contracts.omissions()
			.forEach((contract, messages) -> messages.forEach(
					(message) -> findings.add(Finding.warning(StartupWarning.HTTP_OMITTED_METHOD, contract, message))));
		return findings;
	}

	private void warnAboutTimeouts(List<Finding> findings) {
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
			findings.add(Finding.warning(StartupWarning.HTTP_TIMEOUT, "",
					("HTTP calls to %s time out after %s ms, because @RpcMethod(timeout) applies only to typed "
							+ "clients. Raise 'rpcnet.client.timeout', or let callers send the Rpcnet-Timeout header")
						.formatted(routes, this.settings.timeout().get().toMillis())));
		}
	}

	private void warnAboutDefaultRule(List<Finding> findings) {
		List<String> closed = (this.rules != null)
				? this.rules.now()
					.closedByDefault((name) -> this.settings.offers(name) && this.settings.isAnonymous(name))
				: List.of();
		if (!closed.isEmpty()) {
			findings.add(Finding.warning(StartupWarning.HTTP_AUTHENTICATION, "",
					("Anonymous HTTP callers cannot call %s, because the default access rule applies to these methods. "
							+ "To make all methods without a rule public, set 'rpcnet.security.default-rule' to 'permit'")
						.formatted(closed)));
		}
	}

	// The contracts that a director's wildcard will match are not known yet
	private void warnIfUnused(String pattern, String property, List<Finding> findings) {
		boolean forwarded = pattern.contains("*") ? this.contracts.forwards() && !Contract.isBuiltIn(pattern)
				: this.contracts.isForwarded(pattern);
		if (!forwarded && this.contracts.ownNames()
			.stream()
			.noneMatch((name) -> PatternMatchUtils.simpleMatch(pattern, name))) {
			String similar = RelaxedName.similar(pattern, this.contracts.exportedNames());
			findings.add(Finding.warning(StartupWarning.INEFFECTIVE_PROPERTY, property,
					"'%s' in '%s' matches no contract that this node can offer over HTTP%s".formatted(pattern, property,
							(similar != null && !similar.equals(pattern))
									? ". The most similar contract is '" + similar + "'" : "")));
		}
	}

	private void warnAboutAuthentication(List<Finding> findings) {
		List<String> patterns = this.settings.properties().contracts();
		boolean forwarded = this.contracts.forwards() && patterns.stream()
			.anyMatch((pattern) -> !this.settings.isAnonymous(pattern) && !this.contracts.ownNames().contains(pattern));
		if (forwarded) {
			findings.add(Finding.warning(StartupWarning.HTTP_AUTHENTICATION, "",
					("HTTP calls to forwarded contracts will be rejected with 401, because this director cannot "
							+ "verify tokens. Set %s, or list public contracts in 'rpcnet.http.anonymous'")
						.formatted(ISSUER)));
		}
		else if (!this.filterChain && !this.contracts.ownNames().stream().allMatch(this.settings::isAnonymous)) {
			findings.add(Finding.warning(StartupWarning.HTTP_AUTHENTICATION, "",
					("HTTP calls will be rejected with 401, because this node cannot authenticate callers. Set %s, "
							+ "add Spring Security, or list public contracts in 'rpcnet.http.anonymous'")
						.formatted(ISSUER)));
		}
	}

}
