package io.rpcnet.internal.check.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.migration.SecurityFilters.ChainTokenCheck;
import io.rpcnet.internal.check.migration.TokenFilter.Kind;
import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Reports where RPC calls may accept a token that the security filter chains reject.
 *
 * @param beans the beans of the application
 * @param properties the properties of JWTs
 * @param bothKinds returns whether RPC calls decode JWTs and introspect other tokens,
 * without a property that asks for it
 */
public record HttpTokenChecks(ConfigurableListableBeanFactory beans, JwtProperties properties,
		BooleanSupplier bothKinds) implements Function<String, List<Finding>> {

	private static final Logger logger = LoggerFactory.getLogger(HttpTokenChecks.class);

	private static final String TOKENS = SecurityKeys.INTROSPECTION + ".tokens";

	@Override
	public List<Finding> apply(String issuer) {
		// Only a chain that exists can be inspected
		new SecurityFilters(BeanOrigin.includingAncestors(this.beans)).lazyChains().forEach(this.beans::getBean);
		List<ChainTokenCheck> checks = List.of(new ChainTokenCheck("filter chains", false));
		Set<Kind> kinds = Set.of();
		try {
			SecurityFilters filters = new SecurityFilters(BeanOrigin.includingAncestors(this.beans));
			ApplicationBeans application = new ApplicationBeans(this.beans);
			checks = filters.tokenChecks((filter) -> new TokenFilter(filter, application, this.properties).match());
			kinds = filters.tokenFilters()
				.flatMap((filter) -> new TokenFilter(filter, application, this.properties).kinds())
				.collect(Collectors.toSet());
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Failed to inspect the filter chains", ex);
		}
		List<Finding> findings = new ArrayList<>();
		checks.forEach((check) -> findings.add(describe(check, issuer)));
		if (kinds.size() == 1 && !kinds.contains(Kind.UNKNOWN) && this.bothKinds.getAsBoolean()) {
			findings.add(Finding.error(StartupWarning.UNVERIFIED_TOKENS, TOKENS,
					("The filter chains only %s, but RPC calls would both decode JWTs and introspect other tokens. "
							+ "Set '%s' to '%s' to treat tokens as the chains do, or to 'non-jwt' to accept both kinds")
						.formatted(kinds.contains(Kind.JWT) ? "decode JWTs" : "introspect tokens", TOKENS,
								kinds.contains(Kind.JWT) ? "none" : "all")));
		}
		return findings;
	}

	private static Finding describe(ChainTokenCheck check, String issuer) {
		if (check.certain()) {
			return Finding.error(StartupWarning.UNVERIFIED_TOKENS, check.bean(),
					("RPC calls accept tokens from %s without the application's own checks, because these are set only in the filter chain '%s'. "
							+ "Declare its decoder, introspector or converter as a bean, with @Primary if there are several")
						.formatted(issuer, check.bean()));
		}
		return Finding.warning(StartupWarning.UNVERIFIED_TOKENS, check.bean(),
				("RPC calls accept tokens from %s, and may accept one that HTTP rejects: a decoder, 'jwkSetUri', introspector, converter, "
						+ "authentication manager or filter that is set only in '%s' does not apply to them. "
						+ "Move any such checks into a decoder, introspector or converter bean, and then ignore this warning")
					.formatted(issuer, check.bean()));
	}

}
