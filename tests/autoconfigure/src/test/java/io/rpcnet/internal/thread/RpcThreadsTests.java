package io.rpcnet.internal.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.Timeouts;
import io.rpcnet.internal.net.EventLoops;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the threads of {@link RpcThreads} inherit nothing.
 */
class RpcThreadsTests {

	private static final InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();

	private final ClassLoader application = new ClassLoader(getClass().getClassLoader()) {
	};

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void eventLoopsThatAreCreatedOnDemandInheritNothing() {
		ConfigurableApplicationContext node = start();
		assertInheritsNothing((task) -> node.getBean(EventLoops.class).group().execute(task), this.application, true);
	}

	@Test
	void handlerThreadsInheritNothing() {
		ConfigurableApplicationContext node = start("--rpcnet.server.enabled=true");
		assertInheritsNothing(node.getBean("rpcHandlerScheduler", Scheduler.class)::schedule, this.application, false);
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void virtualHandlerThreadsInheritNothing() {
		ConfigurableApplicationContext node = start("--rpcnet.server.enabled=true",
				"--spring.threads.virtual.enabled=true");
		assertInheritsNothing(node.getBean("rpcHandlerScheduler", Scheduler.class)::schedule, this.application, false);
	}

	@ParameterizedTest
	@EnumSource
	void sharedSchedulersInheritNothing(RpcScheduler scheduler) {
		assertInheritsNothing((task) -> scheduler.get().schedule(task), RpcThreads.class.getClassLoader(),
				scheduler == RpcScheduler.TIMERS || scheduler == RpcScheduler.CALLS);
	}

	@Test
	void classLoaderThatCannotLoadRpcNetIsNotTheApplications() {
		assertInheritsNothing((task) -> RpcThreads.ofStartingApplication().named("test").newThread(task).start(),
				RpcThreads.class.getClassLoader(), false);
	}

	private ConfigurableApplicationContext start(String... arguments) {
		return this.nodes.start(Application.class,
				(builder) -> builder.resourceLoader(new DefaultResourceLoader(this.application)), arguments);
	}

	private static void assertInheritsNothing(Executor executor, ClassLoader loader, boolean nonBlocking) {
		ThreadGroup group = new ThreadGroup("batch");
		group.setMaxPriority(Thread.MIN_PRIORITY);
		CompletableFuture<Traits> seen = new CompletableFuture<>();
		Thread starter = new Thread(group, () -> {
			tenant.set("acme");
			executor.execute(() -> seen.complete(Traits.ofCurrentThread(group)));
		});
		starter.setContextClassLoader(ClassLoader.getPlatformClassLoader());
		starter.start();
		assertThat(seen).succeedsWithin(Timeouts.SOON)
			.isEqualTo(new Traits(loader, null, Thread.NORM_PRIORITY, false, true, nonBlocking));
	}

	record Traits(ClassLoader loader, String local, int priority, boolean inGroup, boolean daemon,
			boolean nonBlocking) {

		static Traits ofCurrentThread(ThreadGroup group) {
			Thread thread = Thread.currentThread();
			return new Traits(thread.getContextClassLoader(), tenant.get(), thread.getPriority(),
					group.parentOf(thread.getThreadGroup()), thread.isDaemon(), Schedulers.isInNonBlockingThread());
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
