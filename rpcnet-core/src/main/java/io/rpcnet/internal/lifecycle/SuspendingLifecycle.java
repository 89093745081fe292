package io.rpcnet.internal.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Suspends the {@link Suspendable} beans while the application is stopped, as a JVM
 * checkpoint requires. They are not lifecycle beans themselves, because Spring would then
 * create the lazy ones, and stop them before other beans have made their last calls.
 * <p>
 * Beans may make calls while they are destroyed. So nothing is suspended in a context
 * that closes, and a stopped context resumes before it destroys its beans. Each
 * {@link ClientResource} closes after that.
 * <p>
 * A context that closes waits for its {@link OutgoingCalls} instead. By this last phase,
 * web servers and listeners have stopped making new ones.
 */
public final class SuspendingLifecycle
		implements BeanFactoryPostProcessor, SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {

	private final ConfigurableApplicationContext context;

	private volatile boolean suspended;

	private final Supplier<Duration> drainTimeout;

	private volatile long closedAt = System.nanoTime();

	/**
	 * Create the lifecycle.
	 * @param drainTimeout returns how long calls may take from the start of a shutdown
	 */
	public SuspendingLifecycle(ConfigurableApplicationContext context, Supplier<Duration> drainTimeout) {
		this.context = context;
		this.drainTimeout = drainTimeout;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		ClientResourcePostProcessor.register(beans);
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			this.closedAt = System.nanoTime();
			start();
		}
	}

	@Override
	public synchronized void start() {
		if (this.suspended) {
			this.suspended = false;
			inOrderOfCreation(Suspendable.class).forEach(Suspendable::resume);
		}
	}

	@Override
	public synchronized void stop() {
		if (this.context.isClosed()) {
			inOrderOfCreation(OutgoingCalls.class)
				.forEach((calls) -> calls.awaitCalls(this.closedAt + this.drainTimeout.get().toNanos()));
		}
		else if (!this.suspended) {
			this.suspended = true;
			inOrderOfCreation(OutgoingCalls.class).forEach(OutgoingCalls::awaitOneWayCalls);
			List<Suspendable> beans = new ArrayList<>(inOrderOfCreation(Suspendable.class));
			Collections.reverse(beans);
			beans.forEach(Suspendable::suspend);
			resumeBeforeDestruction();
		}
	}

	// A context that fails to start stops and destroys its beans without an event. The
	// callback that was registered last runs first
	private void resumeBeforeDestruction() {
		if (this.context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) {
			beans.registerDisposableBean(SuspendingLifecycle.class.getName(), this::start);
		}
	}

	private <T> List<T> inOrderOfCreation(Class<T> type) {
		SingletonBeanRegistry beans = this.context.getBeanFactory();
		return Arrays.stream(beans.getSingletonNames())
			.map(beans::getSingleton)
			.filter(type::isInstance)
			.map(type::cast)
			.toList();
	}

	@Override
	public boolean isRunning() {
		return !this.suspended;
	}

	// Beans that keep running in a paused context, such as web servers, may make calls
	@Override
	public boolean isPauseable() {
		return false;
	}

	// Stops last and starts first
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	// Other listeners may make calls when a stopped context closes
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
