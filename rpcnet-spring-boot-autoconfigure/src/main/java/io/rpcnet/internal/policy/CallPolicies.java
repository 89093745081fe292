package io.rpcnet.internal.policy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.route.HandlerSettings;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.settings.PropertySnapshot;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.internal.settings.WrittenProperties.Written;

/**
 * The timeouts, retries and concurrency limits that apply now. A refresh validates all of
 * them with the code of the startup, and applies none if one is invalid. Thread-safe.
 */
public final class CallPolicies {

	static final String SERVER_LIMIT = "rpcnet.server.max-concurrent-requests";

	private static final Logger logger = LoggerFactory.getLogger(CallPolicies.class);

	private final Environment environment;

	private final Instant started;

	private final @Nullable Clients clients;

	private final Server server;

	private final ObjectProvider<SecurityRefresh> security;

	private final ObjectProvider<AuditTrail> audit;

	private final StaleFiles files = new StaleFiles();

	/** Null until it is needed, because most applications never refresh. */
	private @Nullable State state;

	/**
	 * False until a refresh has succeeded. Properties may have changed between their
	 * binding at startup and the first snapshot, which no comparison shows.
	 */
	private boolean snapshotApplied;

	private volatile @Nullable String rejection;

	/**
	 * Create the policies of the startup.
	 * @param clients the typed clients, or null if the application has excluded them
	 * @param security reports whether changed security properties were rejected
	 * @param audit records each applied change
	 */
	public CallPolicies(Environment environment, Instant started, @Nullable Clients clients, Server server,
			ObjectProvider<SecurityRefresh> security, ObjectProvider<AuditTrail> audit) {
		this.environment = environment;
		this.started = started;
		this.clients = clients;
		this.server = server;
		this.security = security;
		this.audit = audit;
	}

	public Refreshable<ClientSettings> client() {
		Assert.state(this.clients != null, "The application has no typed clients");
		return this.clients.settings();
	}

	/** Return why the current properties are not applied, or null if they are. */
	public @Nullable String rejection() {
		SecurityRefresh security = this.security.getIfAvailable();
		return (this.rejection == null && security != null) ? security.problem() : this.rejection;
	}

	/** Remember the properties, before a refresh can change them. */
	public synchronized void expectRefresh() {
		state();
		this.files.find(this.environment);
	}

	private synchronized State state() {
		if (this.state == null) {
			PropertySnapshot now = new PropertySnapshot(this.environment);
			this.state = new State(now, now, now, this.started);
		}
		return this.state;
	}

	/**
	 * Apply the current properties, and warn about each change that has no effect.
	 * @param duringStartup the keys that have changed while beans were created
	 */
	public synchronized void refresh(Collection<String> duringStartup) {
		State before = state();
		try {
			PropertySnapshot now = new PropertySnapshot(this.environment);
			this.state = new State(before.startup(), now, before.applied(), before.appliedAt());
			now.edited(before.seen()).forEach((key) -> warnIfIneffective(key, before, now));
			duringStartup.forEach((key) -> warnIfPossiblyMissed(key, before, now));
			this.files.find(this.environment)
				.forEach((file) -> logger.warn("{} has changed, but Spring Cloud has kept its previous properties. "
						+ "Instead of emptying or removing a file or a YAML document, leave any other property in it. "
						+ "After a document was added, removing an older property needs a restart",
						Printable.text(file)));
			Collection<String> all = now.changed(before.applied());
			List<String> changed = all.stream().filter(PropertySnapshot::isPolicy).toList();
			if (!all.isEmpty() || !this.snapshotApplied) {
				apply();
				this.snapshotApplied = true;
				this.state = new State(before.startup(), now, now,
						changed.isEmpty() ? before.appliedAt() : Instant.now());
			}
			this.rejection = null;
			changed.forEach((key) -> report(key, before.applied().value(key), now.value(key)));
			warnIfUnused(changed.stream().filter((key) -> now.get(key) != null).toList());
		}
		catch (RuntimeException ex) {
			reject(reason(ex));
		}
	}

	// Never logs the value, which may be a secret
	private static void warnIfIneffective(String key, State before, PropertySnapshot now) {
		Written decisive = now.get(key);
		if (decisive != null && now.value(key).equals(before.seen().value(key))) {
			logger.warn("'{}' has changed, but its value from {} takes precedence", Printable.text(key),
					Printable.text(decisive.origin()));
		}
		else if (!PropertySnapshot.isRefreshable(key) && !now.value(key).equals(before.startup().value(key))) {
			String correction = PropertySnapshot.correction(key);
			logger.warn("'{}' has changed, but {}", Printable.text(key),
					(correction != null) ? "does not exist. Did you mean '" + correction + "'?"
							: "needs a restart, which fails if the property is invalid");
		}
	}

	// The first snapshot has the new value, but a bean may have read the previous one
	private static void warnIfPossiblyMissed(String key, State before, PropertySnapshot now) {
		if (key.startsWith("rpcnet.") && !PropertySnapshot.isRefreshable(key)
				&& now.value(key).equals(before.startup().value(key))) {
			logger.warn("'{}' has changed during startup, and may need a restart", Printable.text(key));
		}
	}

	private void apply() {
		if (this.clients == null) {
			applyToServer();
			return;
		}
		ClientSettings settings = this.clients.reader()
			.apply(WrittenProperties.bind(ContractSettingsReader.CLIENT, RpcClientProperties.class, this.environment));
		applyToServer();
		client().replace(settings);
	}

	private void applyToServer() {
		if (!this.server.own()) {
			return;
		}
		RouteTable routes = this.server.routes().getObject();
		Integer limit = Binder.get(this.environment)
			.bind(SERVER_LIMIT, Integer.class)
			.map((size) -> PropertyChecks.positive(size, SERVER_LIMIT))
			.orElse(null);
		HandlerSettings handlers = HandlerSettings.read(this.environment, routes);
		// All is valid from here on
		routes.limit(handlers);
		this.server.limits().getObject().setMaxConcurrent(limit);
	}

	private Stream<ContractMethod> called() {
		return (this.clients != null) ? this.clients.called().get() : Stream.empty();
	}

	private void report(String key, String before, String now) {
		logger.info("Applied '{}': {} -> {}", Printable.text(key), Printable.text(before), Printable.text(now));
		this.audit.ifAvailable((audit) -> audit.done(null, null, "policy", Map.of("property", key, "value", now)));
	}

	private void warnIfUnused(List<String> keys) {
		List<String> sources = keys.isEmpty() ? List.of()
				: view(0).values().stream().map((value) -> value.source().split(",")[0]).toList();
		keys.stream()
			.filter((key) -> RelaxedName.of(key).among(sources).isEmpty())
			.forEach((key) -> logger.warn(
					"'{}' has changed, but applies to no method on this node. 'rpcnet policies' shows what applies instead",
					Printable.text(key)));
	}

	private void reject(String reason) {
		if (!reason.equals(this.rejection)) {
			logger.warn(
					"The changed properties are invalid, so the previous timeouts, retries and limits still apply: {}",
					Printable.text(reason));
		}
		this.rejection = reason;
	}

	// Operators with rpcnet:read see this, so it quotes no value
	private static String reason(RuntimeException failure) {
		if (failure instanceof InvalidConfigurationPropertyValueException invalid) {
			return "'%s' is invalid. %s".formatted(invalid.getName(), invalid.getReason());
		}
		if (failure instanceof BindException unbound) {
			return "'%s' is not a valid %s.".formatted(unbound.getName(),
					unbound.getTarget().getType().toClass().getSimpleName());
		}
		return (failure instanceof FailureAnalyzedException analyzed)
				? analyzed.analysis().getDescription() + " " + analyzed.analysis().getAction()
				: String.valueOf(failure.getMessage());
	}

	/**
	 * Return the effective values.
	 * @param attached the number of attached workers
	 */
	public synchronized PoliciesView view(int attached) {
		State now = state();
		List<String> needRestart = new ArrayList<>(now.seen().changed(now.startup()));
		needRestart.removeIf((key) -> PropertySnapshot.isRefreshable(key) || PropertySnapshot.correction(key) != null);
		ClientSettings settings = (this.clients != null) ? client().current() : null;
		List<String> overHttp = BoundProperties.list("rpcnet.http.contracts", this.environment);
		return new PoliciesView(now.appliedAt(), rejection(), needRestart,
				new EffectiveValues(settings, now.applied()).of(called(), overHttp, this.server), attached);
	}

	/**
	 * The parts of the server, which are missing without an RPC listener.
	 *
	 * @param own whether they belong to this context. A refresh does not change those of
	 * a parent
	 */
	public record Server(ObjectProvider<RouteTable> routes, ObjectProvider<RequestLimits> limits,
			ObjectProvider<RouteForwarder> forwarders, boolean own) {
	}

	/**
	 * The typed clients.
	 *
	 * @param reader validates the properties of clients
	 * @param called returns the methods that the application can call
	 */
	public record Clients(Refreshable<ClientSettings> settings, Function<RpcClientProperties, ClientSettings> reader,
			Supplier<Stream<ContractMethod>> called) {
	}

	private record State(PropertySnapshot startup, PropertySnapshot seen, PropertySnapshot applied, Instant appliedAt) {
	}

}
