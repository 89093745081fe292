package io.rpcnet.benchmarks.startup;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

import com.sun.management.OperatingSystemMXBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.metrics.buffering.BufferingApplicationStartup;
import org.springframework.boot.context.metrics.buffering.StartupTimeline;
import org.springframework.boot.context.metrics.buffering.StartupTimeline.TimelineEvent;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.benchmarks.harness.Pipe;

/**
 * The JVM of an application that starts, says what that took, and ends. It has nothing on
 * its classpath but these classes and what the application has, so that it cannot use a
 * {@link Pipe}. Its arguments: the contender's constant, and the application's own.
 *
 * @since 0.1.0
 */
public final class StartUpProcess {

	static final String STEPS = "benchmarks.steps";

	static final String FIRST_CALL = "benchmarks.first-call";

	private static final int MAX_STEPS = 25;

	private StartUpProcess() {
	}

	/**
	 * Start an application.
	 * @param arguments the contender's constant, and the application's own
	 * @throws Exception if it does not start
	 */
	public static void main(String[] arguments) throws Exception {
		StartUpContender contender = StartUpContender.valueOf(arguments[0]);
		SpringApplication application = new SpringApplication(contender.application());
		BufferingApplicationStartup steps = new BufferingApplicationStartup(10_000);
		if (Boolean.getBoolean(STEPS)) {
			application.setApplicationStartup(steps);
		}
		ConfigurableApplicationContext context = application.run(Arrays.copyOfRange(arguments, 1, arguments.length));
		long millis = System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
		double cpu = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() / 1e6;
		int threads = ManagementFactory.getThreadMXBean().getThreadCount();
		int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
		long firstCall = (Boolean.getBoolean(FIRST_CALL) && contender == StartUpContender.RPCNET)
				? StartUpApplications.WithRpcNet.callItself(context) : 0;
		for (int i = 0; i < 4; i++) {
			System.gc();
			// Cleaners run beside the collector
			Thread.sleep(100);
		}
		long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
		System.out.println(Pipe.ANSWER + String.format(Locale.ROOT,
				"{\"json\":\"{\\\"millis\\\":%d,\\\"cpuMillis\\\":%.0f,\\\"heap\\\":%d,\\\"classes\\\":%d,"
						+ "\\\"beans\\\":%d,\\\"firstCallMillis\\\":%d,\\\"threads\\\":%d,\\\"steps\\\":\\\"%s\\\"}\",\"failure\":\"\"}",
				millis, cpu, heap, classes, context.getBeanDefinitionCount(), firstCall, threads,
				describe(steps.getBufferedTimeline())));
		System.in.read();
		System.exit(0);
	}

	private static String describe(StartupTimeline timeline) {
		return timeline.getEvents()
			.stream()
			.sorted((one, other) -> other.getDuration().compareTo(one.getDuration()))
			.limit(MAX_STEPS)
			.map(StartUpProcess::describe)
			.collect(Collectors.joining("; "))
			.replaceAll("[\\\\\"\\p{Cntrl}]", " ");
	}

	private static String describe(TimelineEvent event) {
		StringBuilder tags = new StringBuilder();
		event.getStartupStep().getTags().forEach((tag) -> tags.append(' ').append(tag.getValue()));
		Duration duration = event.getDuration();
		return "%d ms %s%s".formatted(duration.toMillis(), event.getStartupStep().getName(), tags);
	}

}
