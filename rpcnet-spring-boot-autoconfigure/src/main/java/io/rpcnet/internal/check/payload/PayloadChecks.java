package io.rpcnet.internal.check.payload;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.PayloadListener;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.OptionalBeans;
import io.rpcnet.internal.thread.RpcThreads;

/**
 * Checks the types that the formats of services and clients report. Thread-safe.
 * <p>
 * Most of the time goes into loading Jackson and inspecting classes, which needs no bean.
 * Another thread does that while the application creates its remaining beans. Only the
 * comparison with the application's mapper waits for them. A client that is created after
 * startup is checked at once.
 */
public final class PayloadChecks implements StartupCheck, PayloadListener {

	private static final String JACKSON_2 = "com.fasterxml.jackson.databind.ObjectMapper";

	private final ConfigurableListableBeanFactory beans;

	private final StartupWarnings warnings;

	private final Consumer<List<Finding>> late;

	private final Queue<Payload> waiting = new ConcurrentLinkedQueue<>();

	private final Queue<Payload> arguments = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean inspecting = new AtomicBoolean();

	private final List<Payload> inspected = new ArrayList<>();

	private final Set<Finding> findings = new LinkedHashSet<>();

	private volatile @Nullable Mappers mappers;

	private volatile @Nullable ConverterMappers converters;

	private volatile boolean started;

	private @Nullable LostContent lostContent;

	private @Nullable HiddenFields hiddenFields;

	private @Nullable Jackson2Annotations jackson2;

	/**
	 * Create the checks of an application.
	 * @param late receives the findings after startup, and throws to reject a client
	 */
	public PayloadChecks(ConfigurableListableBeanFactory beans, Consumer<List<Finding>> late) {
		this.beans = beans;
		this.warnings = StartupWarnings.of(beans.getBeanProvider(StartupWarnings.class));
		this.late = late;
	}

	@Override
	public void declared(Payload payload) {
		if (!payload.client() && !payload.sent() && !payload.plain()) {
			this.arguments.add(payload);
		}
		boolean slow = needsJackson(payload);
		this.waiting.add(payload);
		if (this.started) {
			checkLate();
		}
		else if (slow && this.inspecting.compareAndSet(false, true)) {
			RpcThreads.ofStartingApplication().named("rpcnet-payload-checks").newThread(() -> {
				inspectWaiting();
				this.inspecting.set(false);
			}).start();
		}
	}

	@Override
	public List<Finding> check(ApplicationView application) {
		this.started = true;
		return checkWaiting();
	}

	/** The beans that determine the JSON of HTTP, with which payloads are compared. */
	@Override
	public List<String> requiredBeans() {
		return List.of(JacksonModule.class.getName(), JsonMapper.class.getName(), ConverterMappers.WEBFLUX,
				ConverterMappers.MVC);
	}

	/** Return the payloads that services read, unless they contain only plain records. */
	List<Payload> arguments() {
		return List.copyOf(this.arguments);
	}

	private void checkLate() {
		try {
			this.late.accept(checkWaiting());
		}
		catch (RuntimeException ex) {
			if (!(ex instanceof BeanCreationException failure
					&& failure.contains(BeanCurrentlyInCreationException.class))) {
				forgetTypes();
				throw ex;
			}
			// The client belongs to a lazy bean that configures HTTP
			this.warnings.checkBeforeCalls(this::checkPostponed);
		}
	}

	// The client exists by now, so only its calls can fail
	private synchronized void checkPostponed() {
		List<Payload> postponed = List.copyOf(this.inspected);
		this.warnings.checkBeforeCalls(null);
		try {
			checkLate();
		}
		catch (RuntimeException ex) {
			this.waiting.addAll(postponed);
			this.warnings.checkBeforeCalls(this::checkPostponed);
			throw ex;
		}
	}

	// Each type is reported once, but the next attempt to create the client must also
	// fail
	private synchronized void forgetTypes() {
		this.lostContent = null;
		this.hiddenFields = null;
		this.jackson2 = null;
	}

	private synchronized void inspectWaiting() {
		for (Payload payload = this.waiting.poll(); payload != null; payload = this.waiting.poll()) {
			this.inspected.add(payload);
			if (this.jackson2 == null) {
				this.jackson2 = new Jackson2Annotations(mappers().jackson2());
			}
			this.findings.addAll(this.jackson2.check(payload));
			if (needsJackson(payload)) {
				if (this.lostContent == null) {
					this.lostContent = new LostContent(payload.mapper());
				}
				this.findings.addAll(this.lostContent.check(payload));
			}
		}
	}

	private synchronized List<Finding> checkWaiting() {
		inspectWaiting();
		Payload any = this.inspected.stream().filter(this::isCompared).findAny().orElse(null);
		if (any != null) {
			// This creates beans, whose clients may add payloads
			HiddenFields hidden = Objects.requireNonNullElseGet(this.hiddenFields, () -> newHiddenFields(any));
			this.hiddenFields = hidden;
			this.inspected.stream().filter(this::isCompared).map(hidden::check).forEach(this.findings::addAll);
		}
		// A loss that is an error for one side of a call is a warning for the other
		List<Finding> found = new ArrayList<>(this.findings);
		found.removeIf((each) -> each.severity() == Severity.WARNING
				&& this.findings.contains(Finding.error(each.id(), each.subject(), each.message())));
		this.inspected.clear();
		this.findings.clear();
		return found;
	}

	@Override
	public @Nullable String objection(Payload payload) {
		if (!this.started) {
			this.waiting.add(payload);
			return null;
		}
		// New instances, because an event loop must not wait for another check
		List<Finding> hidden = isCompared(payload) ? newHiddenFields(payload).check(payload) : List.of();
		List<Finding> ignored = mappers().jackson2() ? new Jackson2Annotations(true).check(payload) : List.of();
		return Stream.concat(hidden.stream(), ignored.stream())
			.filter((each) -> each.severity() == Severity.ERROR && !this.warnings.ignores(each.id(), each.subject()))
			.map(Finding::message)
			.findFirst()
			.orElse(null);
	}

	private HiddenFields newHiddenFields(Payload any) {
		ConverterMappers known = Objects.requireNonNullElseGet(this.converters, () -> new ConverterMappers(this.beans));
		this.converters = known;
		return new HiddenFields(any, known);
	}

	private boolean needsJackson(Payload payload) {
		return isCompared(payload) || !payload.plain();
	}

	private boolean isCompared(Payload payload) {
		return (mappers().configured() || payload.view() != null) && !payload.application().isOptedOut();
	}

	// The first payload asks for this before it starts the other thread
	private Mappers mappers() {
		Mappers known = this.mappers;
		if (known == null) {
			known = new Mappers(has(requiredBeans()), has(List.of(JACKSON_2)));
			this.mappers = known;
		}
		return known;
	}

	private boolean has(List<String> types) {
		return OptionalBeans.findName(this.beans, types) != null;
	}

	/**
	 * The beans that may hide values over HTTP.
	 *
	 * @param configured whether there is a web stack, a mapper or a module
	 * @param jackson2 whether there is a mapper of Jackson 2
	 */
	private record Mappers(boolean configured, boolean jackson2) {
	}

}
