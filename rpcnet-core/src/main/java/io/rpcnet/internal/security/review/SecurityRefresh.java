package io.rpcnet.internal.security.review;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.NestedExceptionUtils;

import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CertificateCallers;
import io.rpcnet.internal.security.RuleSettings;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.security.SecurityProperties;

/**
 * Applies changed properties below {@code rpcnet.security} to a running node. Applies
 * none of them if one is wrong.
 */
public final class SecurityRefresh {

	private static final Logger logger = LoggerFactory.getLogger(SecurityRefresh.class);

	private final Supplier<RuleSettings> settings;

	private final AccessRules rules;

	private final ObjectProvider<TokenGate> gates;

	private final ObjectProvider<LocalIssuer> localIssuer;

	private SecurityProperties last;

	private volatile @Nullable String problem;

	public SecurityRefresh(SecurityProperties start, Supplier<RuleSettings> settings, AccessRules rules,
			ObjectProvider<TokenGate> gates, ObjectProvider<LocalIssuer> localIssuer) {
		this.last = start;
		this.settings = settings;
		this.rules = rules;
		this.gates = gates;
		this.localIssuer = localIssuer;
	}

	/**
	 * Read the properties again and apply them to all further calls, also on open
	 * connections.
	 */
	public synchronized void run() {
		try {
			TokenGate gate = this.gates.getIfAvailable();
			RuleSettings read = this.settings.get();
			AccessRules.Decisions decisions = this.rules.decide(read);
			CertificateCallers certificates = CertificateCallers.of(read.properties(),
					this.localIssuer.getIfAvailable());
			if (gate != null) {
				if (!gate.acceptsAnyPermission()) {
					this.rules.requireReachable(decisions, certificates.granted());
				}
				gate.use(certificates, read.properties());
			}
			boolean changed = !refreshable(read.properties()).equals(this.last) || !decisions.equals(this.rules.now());
			this.last = read.properties();
			this.problem = null;
			this.rules.use(decisions);
			if (changed) {
				logger.info("Applied the changed properties under '{}'", SecurityKeys.PREFIX);
			}
		}
		catch (FailureAnalyzedException ex) {
			warn(ex.analysis().getDescription() + " " + ex.analysis().getAction());
		}
		catch (RuntimeException ex) {
			warn(ex.getMessage() + ": " + NestedExceptionUtils.getMostSpecificCause(ex).getMessage());
		}
	}

	// The properties of introspection need a restart
	private SecurityProperties refreshable(SecurityProperties all) {
		return new SecurityProperties(all.defaultRule(), all.enforce(), all.identities(), all.directors(),
				all.contracts(), all.dpopWithoutProof(), this.last.introspection());
	}

	/** Return why the current properties are not applied, or null if they are. */
	public @Nullable String problem() {
		return this.problem;
	}

	// Spring Cloud sends two events for one refresh
	private void warn(String reason) {
		if (!reason.equals(this.problem)) {
			this.problem = reason;
			logger.warn("The changed properties under '{}' cannot be used, so the previous values still apply: {}",
					SecurityKeys.PREFIX, reason);
		}
	}

}
