package io.rpcnet.internal.codec;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.codec.jackson.PageSizes;
import io.rpcnet.internal.codec.jackson.time.PatternZone;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.transport.ServerProperties;

/**
 * What an application contributes to the CBOR and JSON formats.
 */
public final class ApplicationJackson {

	/** These modules of Spring Data and OpenFeign would give pages another shape. */
	private static final String[] PAGE_MODULES = { "org.springframework.data.*$PageModule",
			"org.springframework.cloud.openfeign.*" };

	/** The default of {@code rpcnet.client.max-payload-size}. */
	static final long DEFAULT_CLIENT_LIMIT = 64L * 1024 * 1024;

	private final BeanFactory beans;

	private final SerializationProperties properties;

	private final List<RpcMapperCustomizer> customizers = new ArrayList<>();

	private final PageSizes pageSizes;

	private final int maxFileBytes;

	private final StartupWarnings warnings;

	private final Set<List<String>> obstacles = ConcurrentHashMap.newKeySet();

	private final HiddenFields hidden = new HiddenFields(this);

	public ApplicationJackson(BeanFactory beans) {
		this.beans = beans;
		this.warnings = StartupWarnings.of(beans);
		this.properties = beans.getBeanProvider(SerializationProperties.class)
			.getIfAvailable(() -> new SerializationProperties(null, null));
		this.pageSizes = PageSizes.of(this.properties.maxPageSize(), beans);
		this.maxFileBytes = largestPayload(beans);
		if (appliesViews()) {
			List<JacksonModule> modules = moduleBeans();
			ObjectMapper http = httpMapper();
			boolean inclusion = http != null && http.isEnabled(MapperFeature.DEFAULT_VIEW_INCLUSION);
			this.customizers.add((builder) -> builder.addModules(modules)
				.configure(MapperFeature.DEFAULT_VIEW_INCLUSION, inclusion));
		}
		ZoneId zone = this.properties.timeZone();
		if (zone != null) {
			this.customizers.add((builder) -> builder.annotationIntrospector(
					AnnotationIntrospector.pair(builder.annotationIntrospector(), new PatternZone(zone))));
		}
		beans.getBeanProvider(RpcMapperCustomizer.class).orderedStream().forEach(this.customizers::add);
	}

	/** Return an instance that contributes nothing. */
	public static ApplicationJackson none() {
		return new ApplicationJackson(new StaticListableBeanFactory());
	}

	// The receiver's limit is unknown, but applications usually share their limits
	private static int largestPayload(BeanFactory beans) {
		ServerProperties server = beans.getBeanProvider(ServerProperties.class).getIfAvailable();
		Environment environment = beans.getBeanProvider(Environment.class).getIfUnique();
		long largest = (server != null) ? server.maxPayloadSize().toBytes() : 0;
		// A server without clients would otherwise bind their properties only for this
		if (largest < DEFAULT_CLIENT_LIMIT || environment == null
				|| BoundProperties.areSet("rpcnet.client", environment)) {
			for (RpcClientProperties client : beans.getBeanProvider(RpcClientProperties.class)) {
				largest = Math.max(largest, client.maxPayloadSize().toBytes());
			}
		}
		return (largest > 0) ? (int) Math.min(Integer.MAX_VALUE, largest) : Integer.MAX_VALUE;
	}

	/** Return the monitors of the application's calls. May block. */
	CallMonitor monitor() {
		return CallMonitor.of(this.beans.getBeanProvider(CallMonitor.class).stream().toList());
	}

	PageSizes pageSizes() {
		return this.pageSizes;
	}

	/** Run a check of payload types, on any thread. */
	void check(Runnable check) {
		this.warnings.run(check);
	}

	/** Record why a type of a contract is unusable, and return whether that is new. */
	boolean isNewObstacle(String contract, String obstacle) {
		return this.obstacles.add(List.of(contract, obstacle));
	}

	/** Return the most bytes that are read from the files of one payload. */
	int maxFileBytes() {
		return this.maxFileBytes;
	}

	HiddenFields hidden() {
		return this.hidden;
	}

	public boolean appliesViews() {
		return Boolean.TRUE.equals(this.properties.applyModulesAndViews());
	}

	/** Return whether the application has chosen other payloads for RPC than for HTTP. */
	boolean isOptedOut() {
		return Boolean.FALSE.equals(this.properties.applyModulesAndViews());
	}

	boolean isCustomized() {
		return !this.customizers.isEmpty();
	}

	/** Return the mapper for the application's contracts, given that of built-in ones. */
	public ObjectMapper customize(ObjectMapper standard) {
		if (!isCustomized()) {
			return standard;
		}
		// An unknown module keeps simple records from bypassing Jackson
		MapperBuilder<?, ?> builder = standard.rebuild().addModule(new SimpleModule("RpcNet customizers"));
		this.customizers.forEach((customizer) -> customizer.customize(builder));
		ObjectMapper mapper = builder.build();
		if (mapper.deserializationConfig().getDefaultTyper(null) != null) {
			throw new FailureAnalyzedException(
					"An RpcMapperCustomizer activates default typing, which lets a payload select the classes to instantiate.",
					"Use sealed types, or @JsonTypeInfo(use = Id.NAME) with @JsonSubTypes.");
		}
		return mapper;
	}

	/** Return the time zone of the application's controllers, or else that of the JVM. */
	TimeZone timeZone() {
		ObjectMapper http = httpMapper();
		return (http != null && http.serializationConfig().hasExplicitTimeZone())
				? http.serializationConfig().getTimeZone() : TimeZone.getDefault();
	}

	/** Return the mapper of the application's controllers, or null. */
	@Nullable ObjectMapper httpMapper() {
		return this.beans.getBeanProvider(JsonMapper.class).getIfUnique();
	}

	/**
	 * Return a mapper that also has the module beans, or the same one if that adds
	 * nothing.
	 */
	ObjectMapper withModuleBeans(ObjectMapper mapper) {
		try {
			List<JacksonModule> found = appliesViews() ? List.of() : moduleBeans();
			return found.isEmpty() ? mapper : mapper.rebuild().addModules(found).build();
		}
		catch (RuntimeException ex) {
			// A bean may need what is being created now. It would only improve a message
			return mapper;
		}
	}

	private List<JacksonModule> moduleBeans() {
		return this.beans.getBeanProvider(JacksonModule.class)
			.orderedStream()
			.filter((module) -> !PatternMatchUtils.simpleMatch(PAGE_MODULES, module.getClass().getName()))
			.toList();
	}

}
