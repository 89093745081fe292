package io.rpcnet.internal.security.review;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;
import io.rpcnet.security.SecurityProperties;

/**
 * Finds exported methods without an access rule that the application seems to protect in
 * another way: by method security that is not enforced, or by a security filter chain.
 * RPC calls bypass the chain, whose URL rules cannot be inspected.
 *
 * @param filterChain whether the application has a security filter chain
 * @param methodSecurity finds the methods that Spring Security authorizes
 * @param warnings receives the findings, also those of a refresh
 */
public record UnprotectedMethods(boolean filterChain, MethodSecurity methodSecurity, StartupWarnings warnings) {

	private static final String INEFFECTIVE = """
			Spring Security does not enforce its annotations on {} of '{}'
			Add @EnableMethodSecurity, with securedEnabled for @Secured and jsr250Enabled for @RolesAllowed.
			The methods must not be final. Or use @RequiresPermission instead.""";

	private static final String BYPASSED = """
			RPC calls to {} of '{}' have no access rule, and bypass the security filter chain
			Repeat the checks of the chain, and of any controller that calls the service, with @RequiresPermission or \
			@PreAuthorize on each method.
			Or let every caller with a valid token or a trusted certificate call the methods without a rule:

			  rpcnet:
			    security:
			      default-rule: authenticated""";

	public void check(AccessRules.Decisions decided, SecurityProperties properties) {
		boolean undecided = this.filterChain && properties.defaultRule() == null;
		this.warnings.run(() -> decided.applicationServices().forEach((service) -> check(service, decided, undecided)));
	}

	private void check(ExportedContract service, AccessRules.Decisions decided, boolean undecided) {
		Map<Boolean, List<ContractMethod>> byIneffective = decided.withoutRule(service.contract())
			.collect(Collectors
				.partitioningBy((method) -> this.methodSecurity.isIneffective(method, service.service())));
		fail(StartupWarning.MISSING_ACCESS_RULE, INEFFECTIVE, service, byIneffective.getOrDefault(true, List.of()));
		if (undecided) {
			fail(StartupWarning.BYPASSED_FILTER_CHAIN, BYPASSED, service,
					byIneffective.getOrDefault(false, List.of())
						.stream()
						.filter((method) -> !this.methodSecurity.authorizes(method, service.service()))
						.toList());
		}
	}

	private static void fail(StartupWarning finding, String message, ExportedContract service,
			List<ContractMethod> methods) {
		if (!methods.isEmpty()) {
			String contract = service.contract().name();
			finding.failFor(contract, message, methods.stream().map(ContractMethod::name).toList(), contract);
		}
	}

}
