package io.rpcnet.internal.server.route;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.service.HandlerProperties;

/**
 * Decides which blocking handlers are interrupted when their call is cancelled.
 * <p>
 * By default, none is in an application with a database: {@code @Transactional} commits
 * when a handler throws the checked {@link InterruptedException}, and an interrupt closes
 * the files of an embedded database.
 *
 * @param byDefault applies to the handlers for which no property is set
 */
public record InterruptPolicy(boolean byDefault, HandlerSettings settings) {

	private static final Logger logger = LoggerFactory.getLogger(InterruptPolicy.class);

	/** The types of the beans that indicate a database. */
	public static final List<String> DATABASE_TYPES = List.of("javax.sql.DataSource",
			"org.springframework.transaction.TransactionManager");

	/**
	 * Read the policy. Log it if the default applies because of a database, or is risky.
	 * @param database the name of a bean of the {@link #DATABASE_TYPES}, or null
	 * @param virtual whether blocking handlers run on virtual threads
	 */
	public static InterruptPolicy read(HandlerProperties properties, HandlerSettings settings,
			@Nullable String database, RouteTable routes, boolean virtual) {
		Boolean configured = properties.interruptOnCancel();
		InterruptPolicy policy = new InterruptPolicy((configured != null) ? configured : (database == null), settings);
		boolean defaulted = configured == null && routes.applicationMethods()
			.anyMatch((method) -> method.mayBlock() && policy.configured(method.contractMethod()) == null);
		if (defaulted && database == null && virtual) {
			StartupWarning.VIRTUAL_THREAD_INTERRUPTS.report(logger,
					"Blocking handlers run on virtual threads, and are interrupted when their call is cancelled "
							+ "or times out. An interrupt closes the socket that a virtual thread is using, even if other "
							+ "calls share it. Set 'rpcnet.server.handlers.interrupt-on-cancel' to false if handlers share "
							+ "connections, or to true to remove this warning");
		}
		else if (defaulted && database != null) {
			logger.info("Blocking handlers are not interrupted when their call is cancelled, because the application "
					+ "has a DataSource or a transaction manager (bean '{}'). To interrupt them, set "
					+ "'rpcnet.server.handlers.interrupt-on-cancel' to true", database);
		}
		return policy;
	}

	/** Return whether the handler of a method is interrupted. */
	boolean interrupts(ContractMethod method) {
		return Objects.requireNonNullElse(configured(method), this.byDefault);
	}

	private @Nullable Boolean configured(ContractMethod method) {
		Boolean own = this.settings.method(method.service(), method.name()).interruptOnCancel();
		return (own != null) ? own : this.settings.contract(method.service()).interruptOnCancel();
	}

}
