package io.rpcnet.internal.codec;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.PatternMatchUtils;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.HandlerInstantiator;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.codec.jackson.ModelVisibility;
import io.rpcnet.internal.codec.jackson.PageSizes;
import io.rpcnet.internal.codec.jackson.ProtobufJson.PackedTypes;
import io.rpcnet.internal.codec.jackson.time.PatternZone;

/**
 * What an application contributes to the CBOR and JSON formats.
 */
public final class ApplicationJackson {

	/** These modules of Spring Data and OpenFeign would give pages another shape. */
	private static final String[] PAGE_MODULES = { "org.springframework.data.*$PageModule",
			"org.springframework.cloud.openfeign.*" };

	private final Supplier<ObjectProvider<JsonMapper>> httpMappers;

	private final Supplier<ObjectProvider<JacksonModule>> modules;

	private final SerializationProperties properties;

	private final List<RpcMapperCustomizer> customizers = new ArrayList<>();

	private final @Nullable TimeZone httpZone;

	private final PageSizes pageSizes;

	private final int maxFileBytes;

	private final @Nullable PayloadListener listener;

	private final Supplier<PackedTypes> packedTypes;

	private final Set<List<String>> obstacles = ConcurrentHashMap.newKeySet();

	// The suppliers keep the classes of Jackson from loading during startup
	ApplicationJackson(SerializationProperties properties, @Nullable TimeZone httpZone, PageSizes pageSizes,
			int maxFileBytes, @Nullable PayloadListener listener, Supplier<ObjectProvider<JsonMapper>> httpMappers,
			Supplier<ObjectProvider<JacksonModule>> modules, ObjectProvider<RpcMapperCustomizer> customizers,
			Supplier<PackedTypes> packedTypes) {
		this.packedTypes = packedTypes;
		this.properties = properties;
		this.httpZone = httpZone;
		this.pageSizes = pageSizes;
		this.maxFileBytes = maxFileBytes;
		this.listener = listener;
		this.httpMappers = httpMappers;
		this.modules = modules;
		if (appliesViews()) {
			List<JacksonModule> added = moduleBeans();
			ObjectMapper http = httpMapper();
			boolean inclusion = http != null && http.isEnabled(MapperFeature.DEFAULT_VIEW_INCLUSION);
			HandlerInstantiator beans = (http != null) ? http.serializationConfig().getHandlerInstantiator() : null;
			this.customizers.add((builder) -> builder.addModules(added)
				.configure(MapperFeature.DEFAULT_VIEW_INCLUSION, inclusion)
				.handlerInstantiator(beans));
		}
		this.customizers.addAll(customizers.orderedStream().toList());
	}

	/** Return an instance that contributes nothing. */
	public static ApplicationJackson none() {
		return ApplicationJacksonFactory.withoutBeans();
	}

	/** Return the types of {@code Any}, which require {@code protobuf-java-util}. */
	Supplier<PackedTypes> packedTypes() {
		return this.packedTypes;
	}

	PageSizes pageSizes() {
		return this.pageSizes;
	}

	/** Record why a type of a contract is unusable, and return whether that is new. */
	boolean isNewObstacle(String contract, String obstacle) {
		return this.obstacles.add(List.of(contract, obstacle));
	}

	/** Return the most bytes that are read from the files of one payload. */
	int maxFileBytes() {
		return this.maxFileBytes;
	}

	@Nullable PayloadListener listener() {
		return this.listener;
	}

	public boolean appliesViews() {
		return Boolean.TRUE.equals(this.properties.applyModulesAndViews());
	}

	/** Return whether the application has chosen other payloads for RPC than for HTTP. */
	public boolean isOptedOut() {
		return Boolean.FALSE.equals(this.properties.applyModulesAndViews());
	}

	boolean isCustomized() {
		return !this.customizers.isEmpty();
	}

	/** Return the mapper for the application's contracts, given that of built-in ones. */
	public ObjectMapper customize(ObjectMapper standard) {
		if (!isCustomized() && this.properties.timeZone() == null && this.httpZone == null) {
			return standard;
		}
		MapperBuilder<?, ?> builder = standard.rebuild();
		addTimeZone(builder);
		if (!isCustomized()) {
			return builder.build();
		}
		this.customizers.forEach((customizer) -> customizer.customize(builder));
		builder.annotationIntrospector(AnnotationIntrospector.pair(builder.annotationIntrospector(),
				new ModelVisibility(standard.serializationConfig())));
		ObjectMapper mapper = builder.build();
		if (mapper.deserializationConfig().getDefaultTyper(null) != null) {
			throw new FailureAnalyzedException(
					"An RpcMapperCustomizer activates default typing, which lets a payload select the classes to instantiate.",
					"Use sealed types, or @JsonTypeInfo(use = Id.NAME) with @JsonSubTypes.");
		}
		return mapper;
	}

	private void addTimeZone(MapperBuilder<?, ?> builder) {
		ZoneId own = this.properties.timeZone();
		TimeZone zone = (own != null) ? TimeZone.getTimeZone(own.normalized()) : this.httpZone;
		if (zone != null) {
			builder.annotationIntrospector(
					AnnotationIntrospector.pair(builder.annotationIntrospector(), new PatternZone(zone, own == null)));
		}
	}

	/** Return the mapper of the application's controllers, or null. */
	public @Nullable ObjectMapper httpMapper() {
		return this.httpMappers.get().getIfUnique();
	}

	/**
	 * Return a mapper that also has the module beans, or the same one if that adds
	 * nothing.
	 */
	public ObjectMapper withModuleBeans(ObjectMapper mapper) {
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
		return this.modules.get()
			.orderedStream()
			.filter((module) -> !PatternMatchUtils.simpleMatch(PAGE_MODULES, module.getClass().getName()))
			.toList();
	}

}
