package io.rpcnet.internal.check.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.jwt.TokenDecoders;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.security.SecurityProperties;

/**
 * Logs once at startup who may call, and warns of properties that protect less than they
 * seem to.
 *
 * @param issuer returns the issuer of the accepted tokens, or null when none are accepted
 * @param certificates returns the certificates of this node
 * @param httpTokenChecks finds how the security filter chains treat the tokens of an
 * issuer differently; null if the application has no chain
 */
public record AccessReport(SecurityProperties settings, AccessRules rules, Supplier<@Nullable String> issuer,
		Supplier<List<ChainCertificate>> certificates, MethodSecurity methodSecurity,
		@Nullable Function<String, List<Finding>> httpTokenChecks) implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(AccessReport.class);

	@Override
	public List<Finding> check(ApplicationView application) {
		List<Finding> findings = new ArrayList<>();
		AccessRules.Decisions decided = this.rules.now();
		List<ExportedContract> services = decided.applicationServices().toList();
		int methods = services.stream().mapToInt((service) -> service.contract().methods().size()).sum();
		// Asking for the issuer creates the beans that verify tokens
		if (methods == 0 && this.httpTokenChecks == null) {
			return findings;
		}
		String accepted = this.issuer.get();
		// Development mode accepts tokens without being asked to, so they show no
		// intention
		String configured = TokenDecoders.DEVELOPMENT.equals(accepted) ? null : accepted;
		// A node without services also verifies tokens, as a director or for operators
		if (this.httpTokenChecks != null && configured != null) {
			findings.addAll(this.httpTokenChecks.apply(configured));
		}
		if (methods == 0) {
			return findings;
		}
		int closed = services.stream().mapToInt((service) -> decided.count(service.contract())).sum();
		long authorized = services.stream().mapToLong(this.methodSecurity::countAuthorized).sum();
		String unless = (authorized > 0)
				? ", unless method security rejects the call (%d of %d methods have it)".formatted(authorized, methods)
				: "";
		logger.info(
				"{} of {} methods have an access rule, and {} may call a "
						+ "method without one{}. Callers are identified by {}",
				closed, methods, switch (decided.otherwise().kind()) {
					case PERMIT -> "any caller that can connect";
					case AUTHENTICATED -> "every authenticated caller";
					case DENY -> "no caller";
				}, unless, identification(accepted));
		if (!this.settings.enforce()) {
			findings.add(Finding.warning(StartupWarning.RULES_NOT_ENFORCED, "",
					"Access rules are not enforced, because 'rpcnet.security.enforce' is false"));
		}
		warnOfSharedNames(findings);
		List<String> uncallable = this.methodSecurity.findUncallable(services);
		if (!uncallable.isEmpty()) {
			findings.add(Finding.warning(StartupWarning.REACTIVE_METHOD_SECURITY, "",
					("Spring Security rejects every call to %s: @EnableReactiveMethodSecurity "
							+ "cannot check blocking methods. Use @EnableMethodSecurity instead, or "
							+ "change the methods to return a Mono or Flux")
						.formatted(uncallable)));
		}
		return findings;
	}

	private String identification(@Nullable String tokens) {
		int names = this.settings.identities().size();
		return ((tokens != null) ? "tokens from %s and certificates with permissions".formatted(tokens)
				: "certificates") + ((names > 0) ? " (%d in '%s')".formatted(names, SecurityKeys.IDENTITIES) : "");
	}

	// Wildcards are left out: they are meant for several certificates
	private void warnOfSharedNames(List<Finding> findings) {
		List<String> own = this.certificates.get()
			.stream()
			.flatMap((certificate) -> certificate.alternativeNames().stream())
			.toList();
		List<String> shared = privilegedNames()
			.filter((name) -> own.stream().anyMatch(("DNS:" + name)::equalsIgnoreCase))
			.toList();
		if (!shared.isEmpty()) {
			findings.add(Finding.warning(StartupWarning.SHARED_IDENTITY, "",
					("'%s' grants permissions to %s, which this node's own certificate also "
							+ "contains. Every node with such a certificate has these permissions. Use a "
							+ "name that only the caller's certificate contains")
						.formatted(SecurityKeys.IDENTITIES, shared)));
		}
	}

	// Inspecting a node needs no access rule, and members may allow it to each other
	private Stream<String> privilegedNames() {
		Map<String, List<String>> identities = this.settings.identities();
		return identities.keySet().stream().filter((name) -> !List.of("rpcnet:read").equals(identities.get(name)));
	}

}
