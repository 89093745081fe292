package io.rpcnet.internal.check.security;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.RequestMappings;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;
import io.rpcnet.internal.security.RuleSettings;
import io.rpcnet.security.DefaultRule;
import io.rpcnet.security.SecurityProperties;

/**
 * Finds exported methods without an access rule that the application seems to protect in
 * another way: in another contract, by method security that is not enforced, by omitting
 * a controller's mapping, or by a security filter chain. RPC calls bypass the chain,
 * whose URL rules cannot be inspected.
 *
 * @param filterChain whether the application has a security filter chain
 * @param methodSecurity finds the methods that Spring Security authorizes
 */
public record UnprotectedMethods(boolean filterChain, MethodSecurity methodSecurity) {

	private static final String INEFFECTIVE = """
			Spring Security does not enforce its annotations on %s of '%s'
			Add @EnableMethodSecurity, with securedEnabled for @Secured and jsr250Enabled for @RolesAllowed.
			The methods must not be final. Or use @RequiresPermission instead.""";

	private static final String BYPASSED = """
			RPC calls to %s of '%s' have no access rule, and bypass the security filter chain
			Repeat the checks of the chain, and of any controller that calls the service, with @RequiresPermission or \
			@PreAuthorize on each method.
			Or let every caller with a valid token or a trusted certificate call the methods without a rule:

			  rpcnet:
			    security:
			      default-rule: authenticated""";

	private static final String ELSEWHERE = "The methods %s of '%s' have no access rule, although another contract of their service "
			+ "has a rule for the same methods. Give them a rule in both contracts, or on the service class";

	private static final String UNMAPPED = """
			RPC exposes the method '%s' of the controller %s, although it has no request mapping
			Remove a method without a mapping from its contract, or put @RequiresPermission or @PreAuthorize on the method itself.""";

	private static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

	/** Find the methods, at startup and for each refresh of the rules. */
	public List<Finding> find(AccessRules.Decisions decided, RuleSettings settings) {
		SecurityProperties properties = settings.properties();
		List<Finding> findings = new ArrayList<>();
		for (ExportedContract service : decided.applicationServices().toList()) {
			List<ContractMethod> unruled = decided.withoutRule(service.contract()).toList();
			Predicate<ContractMethod> ineffective = (method) -> this.methodSecurity.isIneffective(method,
					service.service());
			Predicate<ContractMethod> open = (method) -> !ineffective.test(method)
					&& !this.methodSecurity.authorizes(method, service.service());
			add(StartupWarning.MISSING_ACCESS_RULE, INEFFECTIVE, service, unruled.stream().filter(ineffective),
					findings);
			if (properties.defaultRule() != DefaultRule.DENY) {
				add(StartupWarning.MISSING_ACCESS_RULE, ELSEWHERE, service,
						unruled.stream().filter(service::isClosedElsewhere).filter(open), findings);
			}
			if (this.filterChain && properties.defaultRule() == null) {
				add(StartupWarning.BYPASSED_FILTER_CHAIN, BYPASSED, service, unruled.stream().filter(open), findings);
			}
			unmapped(service)
				.filter((method) -> !(properties.defaultRule() == DefaultRule.DENY && unruled.contains(method)))
				// The rule of a type was written for the methods that HTTP serves
				.filter((method) -> !settings.hasOwnRule(service, method)
						&& !this.methodSecurity.hasOwnRule(method, service.service()))
				.forEach((method) -> findings
					.add(Finding.error(StartupWarning.MISSING_ACCESS_RULE, method.service() + "/" + method.name(),
							UNMAPPED.formatted(method.name(), service.service().getName()))));
		}
		return findings;
	}

	// The annotations of message listeners have @MessageMapping only indirectly
	private static Stream<ContractMethod> unmapped(ExportedContract service) {
		if (!AnnotatedElementUtils.hasAnnotation(service.service(), Controller.class)) {
			return Stream.empty();
		}
		return service.contract().methods().stream().filter((method) -> {
			Method handler = method.handler(service.service());
			return !RequestMappings.isMapped(handler)
					&& !MethodSecurity.annotations(handler).isDirectlyPresent(MESSAGE_MAPPING);
		});
	}

	private static void add(StartupWarning id, String message, ExportedContract service, Stream<ContractMethod> methods,
			List<Finding> findings) {
		List<String> names = methods.map(ContractMethod::name).toList();
		if (!names.isEmpty()) {
			String contract = service.contract().name();
			findings.add(Finding.error(id, contract, message.formatted(names, contract)));
		}
	}

}
