package io.rpcnet.internal.check;

import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.internal.log.StartupWarnings;

/**
 * Runs the checks of an application context, and applies the severity of each finding and
 * {@code rpcnet.warnings}. An error prevents the startup before any server starts, in one
 * failure with the errors of the property readers.
 */
public final class StartupCheckRunner implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(StartupCheckRunner.class);

	private final ConfigurableApplicationContext context;

	private final StartupWarnings warnings;

	private final List<StartupCheck> checks;

	public StartupCheckRunner(ConfigurableApplicationContext context, List<StartupCheck> checks) {
		this.context = context;
		this.warnings = StartupWarnings.of(context.getBeanProvider(StartupWarnings.class));
		this.checks = checks;
	}

	@Override
	public void afterSingletonsInstantiated() {
		ApplicationView application = new ApplicationView(this.context);
		for (StartupCheck check : this.checks) {
			report(check.check(application));
		}
	}

	/** Log the warnings and collect the errors, unless they are ignored. Thread-safe. */
	public void report(List<Finding> findings) {
		for (Finding finding : findings) {
			if (finding.severity() == Finding.Severity.ERROR) {
				this.warnings.fail(finding.id(), finding.subject(), finding.message());
			}
			else {
				this.warnings.report(finding.id(), finding.subject(), logger, finding.message());
			}
		}
	}

}
