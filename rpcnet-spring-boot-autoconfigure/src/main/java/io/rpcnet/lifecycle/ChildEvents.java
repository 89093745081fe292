package io.rpcnet.lifecycle;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Tests whether an availability event comes from a descendant context. Spring publishes
 * each event in all ancestors too, and its source may be any object. So a listener in
 * each descendant records the events before they arrive here. Thread-safe.
 */
final class ChildEvents implements Predicate<AvailabilityChangeEvent<?>>, ApplicationListener<ContextRefreshedEvent> {

	private final ApplicationContext context;

	private final Set<Object> recorded = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	/** When an event of unknown origin withdrew the readiness, or 0 if none applies. */
	private volatile long withdrawnAt;

	ChildEvents(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public boolean test(AvailabilityChangeEvent<?> event) {
		boolean own = event.getSource() == this.context;
		if (!own && (isDescendant(event.getSource()) || this.recorded.contains(event))) {
			return true;
		}
		this.withdrawnAt = (!own && event.getState() == ReadinessState.REFUSING_TRAFFIC) ? event.getTimestamp() : 0;
		return false;
	}

	// A child is invisible until it has started. If it may have withdrawn the readiness
	// by then, it must remain able to restore it
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext child && isDescendant(child)
				&& this.withdrawnAt < child.getStartupDate()) {
			child.addApplicationListener(new Recorder());
		}
	}

	private boolean isDescendant(@Nullable Object source) {
		return source instanceof ApplicationContext other
				&& (other.getParent() == this.context || isDescendant(other.getParent()));
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private final class Recorder implements ApplicationListener<AvailabilityChangeEvent<?>> {

		@Override
		public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
			ChildEvents.this.recorded.add(event);
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
