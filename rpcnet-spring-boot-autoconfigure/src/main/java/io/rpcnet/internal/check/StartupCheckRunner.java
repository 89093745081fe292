package io.rpcnet.internal.check;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.OptionalBeans;

/**
 * Runs the checks of an application context, and applies the severity of each finding and
 * {@code rpcnet.warnings}. An error prevents the startup before any server starts, in one
 * failure with the errors of the property readers. Thread-safe.
 */
public final class StartupCheckRunner {

	private static final Logger logger = LoggerFactory.getLogger(StartupCheckRunner.class);

	private final ApplicationView application;

	private final StartupWarnings warnings;

	private final List<StartupCheck> clientChecks = new CopyOnWriteArrayList<>();

	private volatile boolean finished;

	public StartupCheckRunner(ConfigurableApplicationContext context) {
		this.application = new ApplicationView(context);
		this.warnings = StartupWarnings.of(context.getBeanProvider(StartupWarnings.class));
	}

	/**
	 * Add a check that must precede the first outgoing call, which a bean can make while
	 * it is initialized. Once it has run, the check itself must report on later clients.
	 */
	public void addClientCheck(StartupCheck check) {
		this.clientChecks.add(check);
		if (this.finished) {
			report(check.check(this.application));
		}
		else {
			this.warnings.checkBeforeCalls(this::checkClientsEarly);
		}
	}

	/**
	 * Run all checks, once the singletons exist: the given ones, those that are beans,
	 * and those of clients.
	 */
	public void run(List<StartupCheck> checks) {
		report(this.application.findings(checks));
		report(this.application
			.findings(this.application.beans().getBeansOfType(StartupCheck.class, false, false).values()));
		this.finished = true;
		checkClients();
	}

	private void checkClientsEarly() {
		try {
			this.clientChecks.forEach((check) -> check.requiredBeans().forEach(this::createBeans));
		}
		catch (BeanCreationException ex) {
			// The checks need one of these beans, which needs the calling bean
			if (ex.contains(BeanCurrentlyInCreationException.class)) {
				return;
			}
			throw ex;
		}
		checkClients();
	}

	// getBeansOfType() would skip the beans that are in creation
	private void createBeans(String type) {
		ConfigurableListableBeanFactory beans = this.application.beans();
		if (OptionalBeans.exist(beans, type)) {
			Class<?> resolved = ClassUtils.resolveClassName(type, beans.getBeanClassLoader());
			List.of(beans.getBeanNamesForType(resolved, false, false)).forEach(beans::getBean);
		}
	}

	// A call on another thread must wait for the findings
	private synchronized void checkClients() {
		report(this.application.findings(this.clientChecks));
		this.warnings.checkBeforeCalls(null);
	}

	/** Log the warnings and collect the errors, unless they are ignored. */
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
