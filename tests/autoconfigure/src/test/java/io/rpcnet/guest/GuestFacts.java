package io.rpcnet.guest;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts an application and prints a line for each thing in it that a starter could
 * change. The first argument names the configuration, the others are for the application.
 */
public final class GuestFacts {

	private final Map<String, Object> facts = new TreeMap<>();

	private GuestFacts() {
	}

	public static void main(String[] arguments) throws Exception {
		PrintStream output = System.out;
		System.setOut(System.err);
		Class<?> type = Class.forName(arguments[0]);
		String[] settings = Arrays.copyOfRange(arguments, 1, arguments.length);
		try (ConfigurableApplicationContext context = SpringApplication.run(type, settings)) {
			GuestFacts facts = new GuestFacts();
			facts.collect(context);
			String pid = String.valueOf(ProcessHandle.current().pid());
			facts.facts.forEach((name, value) -> output
				.println(name + "\t" + String.valueOf(value).replace(pid, "PID").replace("\n", "\\n")));
		}
	}

	private void collect(ConfigurableApplicationContext context) {
		for (String name : context.getBeanFactory().getBeanDefinitionNames()) {
			BeanDefinition bean = context.getBeanFactory().getBeanDefinition(name);
			if (bean.getFactoryMethodName() == null) {
				continue;
			}
			this.facts.put("bean " + name, "%s#%s, lazy: %s, primary: %s".formatted(bean.getFactoryBeanName(),
					bean.getFactoryMethodName(), bean.isLazyInit(), bean.isPrimary()));
		}
		for (PropertySource<?> source : context.getEnvironment().getPropertySources()) {
			if (source instanceof EnumerablePropertySource<?> enumerable) {
				for (String name : enumerable.getPropertyNames()) {
					this.facts.put("setting " + name, context.getEnvironment().getProperty(name));
				}
			}
		}
		MeterRegistry registry = context.getBean(MeterRegistry.class);
		this.facts.put("clock", registry.config().clock().getClass().getName());
		for (Meter meter : registry.getMeters()) {
			Meter.Id id = meter.getId();
			this.facts.put("meter " + id.getName() + id.getTags().stream().map(Tag::getKey).toList(), id.getType());
		}
		this.facts.put("bundles", context.getBean(SslBundles.class).getBundleNames());
		this.facts.put("uncaught", Objects.toString(Thread.getDefaultUncaughtExceptionHandler()));
		this.facts.put("pattern", pattern());
		if (ClassUtils.isPresent("org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration", null)) {
			Json.collect(context, this.facts);
		}
	}

	private static String pattern() {
		LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
		OutputStreamAppender<ILoggingEvent> console = (OutputStreamAppender<ILoggingEvent>) loggers
			.getLogger(Logger.ROOT_LOGGER_NAME)
			.getAppender("CONSOLE");
		return ((PatternLayoutEncoder) console.getEncoder()).getPattern();
	}

	/**
	 * Loaded only where there is Jackson.
	 */
	private static final class Json {

		private static void collect(ConfigurableApplicationContext context, Map<String, Object> facts) {
			context.getBeansOfType(JsonMapper.class)
				.forEach((name, mapper) -> facts.put("mapper " + name,
						mapper.registeredModules().stream().map((module) -> module.getModuleName()).sorted().toList()));
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
