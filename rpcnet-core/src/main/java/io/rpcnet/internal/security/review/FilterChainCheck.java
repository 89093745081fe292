package io.rpcnet.internal.security.review;

import java.util.List;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;
import io.rpcnet.security.SecurityProperties;

/**
 * Requires an application with a security filter chain to decide who may call each
 * exported method. RPC calls bypass the chain, whose URL rules cannot be inspected.
 *
 * @param filterChain whether the application has a security filter chain
 * @param methodSecurity finds the methods that Spring Security authorizes
 * @param warnings receives the findings, also those of a refresh
 */
public record FilterChainCheck(boolean filterChain, MethodSecurity methodSecurity, StartupWarnings warnings) {

	private static final String MESSAGE = """
			RPC calls to {} of '{}' have no access rule, and bypass the security filter chain
			Repeat the checks of the chain, and of any controller that calls the service, with @RequiresPermission or \
			@PreAuthorize on each method.
			Or let every caller with a valid token or a trusted certificate call the methods without a rule:

			  rpcnet:
			    security:
			      default-rule: authenticated""";

	public void check(AccessRules.Decisions decided, SecurityProperties properties) {
		if (this.filterChain && properties.defaultRule() == null) {
			this.warnings.run(() -> decided.applicationServices().forEach((service) -> check(service, decided)));
		}
	}

	private void check(ExportedContract service, AccessRules.Decisions decided) {
		List<String> unprotected = decided.withoutRule(service.contract())
			.filter((method) -> !this.methodSecurity.authorizes(method, service.service()))
			.map(ContractMethod::name)
			.toList();
		if (!unprotected.isEmpty()) {
			String contract = service.contract().name();
			StartupWarning.BYPASSED_FILTER_CHAIN.failFor(contract, MESSAGE, unprotected, contract);
		}
	}

}
