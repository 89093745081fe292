package io.rpcnet.internal.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.lifecycle.WarningProperties;

/**
 * Receives the findings of one application, and applies {@link WarningProperties} to
 * them. A warning is logged once, and an error prevents the startup.
 * <p>
 * Some warnings arise before any bean exists, so the instance is bound to the thread that
 * starts the application. A check that can run later, or on another thread, binds it with
 * {@link #run}.
 */
public final class StartupWarnings {

	public static final String BEAN = "rpcStartupWarnings";

	public static final WarningProperties DEFAULTS = new WarningProperties(List.of(), false);

	private static final String IGNORE = "rpcnet.warnings.ignore";

	private static final ThreadLocal<@Nullable StartupWarnings> current = new ThreadLocal<>();

	private final boolean fail;

	private final List<String> ignored = new ArrayList<>();

	private final Set<String> reported = new ConcurrentSkipListSet<>();

	private final Set<String> fatal = new ConcurrentSkipListSet<>();

	private final StartupErrors errors = new StartupErrors(this.ignored);

	private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();

	private volatile @Nullable Runnable beforeCalls;

	public StartupWarnings(WarningProperties properties) {
		this.fail = properties.fail();
		for (String ignored : properties.ignore()) {
			if (hasKnownId(ignored)) {
				this.ignored.add(ignored);
			}
		}
	}

	// The id may be that of a warning that has been removed
	private static boolean hasKnownId(String ignored) {
		String id = ignored.split(":", 2)[0];
		if (Stream.of(StartupWarning.values()).map(StartupWarning::id).anyMatch(id::equals)) {
			return true;
		}
		LoggerFactory.getLogger(StartupWarnings.class)
			.info("'{}' contains '{}', which has no effect, because no warning has the id '{}'", IGNORE,
					Printable.text(ignored), Printable.text(id));
		return false;
	}

	/** Return the instance of an application, or else one with the default properties. */
	public static StartupWarnings of(ObjectProvider<StartupWarnings> application) {
		StartupWarnings registered = application.getIfAvailable();
		return (registered != null) ? registered : new StartupWarnings(DEFAULTS);
	}

	/** Return the instance of this thread, or else one with the default properties. */
	public static StartupWarnings current() {
		StartupWarnings bound = current.get();
		return (bound != null) ? bound : new StartupWarnings(DEFAULTS);
	}

	/** Bind this instance to the thread, and return the action that undoes it. */
	public Runnable bind() {
		StartupWarnings outer = current.get();
		current.set(this);
		return () -> current.set(outer);
	}

	/** Run a check whose warnings are about this application. */
	public void run(Runnable check) {
		get(() -> {
			check.run();
			return this;
		});
	}

	/** Create an object whose warnings are about this application. */
	public <T> T get(Supplier<T> factory) {
		Runnable unbind = bind();
		try {
			return factory.get();
		}
		finally {
			unbind.run();
		}
	}

	/**
	 * Register a check that usually runs after startup, so that it runs earlier if
	 * warnings fail the startup.
	 */
	public void expect(Runnable check) {
		if (this.fail) {
			this.deferred.add(check);
		}
	}

	/** Log a warning, unless it is ignored or has been logged before. */
	public void report(StartupWarning warning, String subject, Logger logger, String message) {
		String line = register(warning, subject, message);
		if (line != null) {
			logger.warn("{}", line);
		}
	}

	/** Prevent the startup, unless the finding is ignored. */
	public void fail(StartupWarning warning, String subject, String message) {
		if (!ignores(warning, subject)) {
			this.errors.add(Printable.text(name(warning, subject)), message);
		}
	}

	/**
	 * Collect errors instead of throwing the first one.
	 * @return the action that ends this, and throws all of them as one failure
	 */
	public Runnable collectErrors() {
		this.errors.setCollecting(true);
		return () -> {
			this.errors.setCollecting(false);
			this.errors.requireNone();
		};
	}

	/** Set the checks that an outgoing call must wait for, or null once they have run. */
	public void checkBeforeCalls(@Nullable Runnable checks) {
		this.beforeCalls = checks;
	}

	/** Prevent an outgoing call of an application that will fail to start. */
	public void requireNoErrors() {
		Runnable checks = this.beforeCalls;
		if (checks != null) {
			checks.run();
		}
		this.errors.requireNone();
	}

	/** Return the line to log, or null if it is ignored or has been logged before. */
	private @Nullable String register(StartupWarning warning, String subject, String message) {
		String line = "%s [%s]".formatted(message, Printable.text(name(warning, subject)));
		if (ignores(warning, subject)) {
			return null;
		}
		if (this.fail) {
			this.fatal.add(line);
		}
		return this.reported.add(line) ? line : null;
	}

	/** Return whether the application silences a warning about a subject. */
	public boolean ignores(StartupWarning warning, String subject) {
		String name = name(warning, subject);
		return this.ignored.stream()
			.anyMatch((ignored) -> ignored.equals(warning.id()) || PatternMatchUtils.simpleMatch(ignored, name));
	}

	private static String name(StartupWarning warning, String subject) {
		return subject.isEmpty() ? warning.id() : warning.id() + ":" + subject;
	}

	private static String list(String heading, Collection<String> lines) {
		String item = System.lineSeparator() + " - ";
		return heading + item + String.join(item, lines);
	}

	/** Throw an exception if there are warnings, and they must fail the startup. */
	public void verify() {
		for (Runnable check = this.deferred.poll(); check != null; check = this.deferred.poll()) {
			check.run();
		}
		if (!this.fatal.isEmpty()) {
			throw new FailureAnalyzedException(
					list("'rpcnet.warnings.fail' is true, and the application has startup warnings:", this.fatal),
					"Fix each cause, or add the text between the brackets to '%s'.".formatted(IGNORE));
		}
	}

}
