package io.rpcnet.internal.codec;

import java.util.Objects;
import java.util.TimeZone;

import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.web.config.PageableHandlerMethodArgumentResolverCustomizer;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.codec.RpcMapperCustomizer;
import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.internal.codec.jackson.PageSizes;
import io.rpcnet.internal.codec.jackson.ProtobufJson.PackedTypes;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.transport.ServerProperties;

/**
 * Assembles an {@link ApplicationJackson}. Each bean is optional.
 */
public final class ApplicationJacksonFactory {

	/** The default of {@code rpcnet.client.max-payload-size}. */
	static final long DEFAULT_CLIENT_LIMIT = 64L * 1024 * 1024;

	private ApplicationJacksonFactory() {
	}

	public static ApplicationJackson create(BeanFactory beans) {
		Environment environment = beans.getBeanProvider(Environment.class).getIfUnique();
		SerializationProperties properties = Objects.requireNonNullElse(
				beans.getBeanProvider(SerializationProperties.class).getIfAvailable(),
				new SerializationProperties(null, null, null));
		PageSizes pageSizes = pageSizesOfControllers(environment, beans).limitedTo(properties.maxPageSize());
		String zone = (environment != null) ? environment.getProperty("spring.jackson.time-zone") : null;
		return new ApplicationJackson(properties, StringUtils.hasText(zone) ? TimeZone.getTimeZone(zone.strip()) : null,
				pageSizes, largestPayload(environment, beans),
				beans.getBeanProvider(PayloadListener.class).getIfUnique(),
				() -> beans.getBeanProvider(JsonMapper.class), () -> beans.getBeanProvider(JacksonModule.class),
				beans.getBeanProvider(RpcMapperCustomizer.class),
				new Lazy<>(() -> new PackedTypes(beans.getBeanProvider(TypeRegistry.class),
						beans.getBeanProvider(JsonFormat.TypeRegistry.class))));
	}

	static ApplicationJackson withoutBeans() {
		return create(new StaticListableBeanFactory());
	}

	private static PageSizes pageSizesOfControllers(@Nullable Environment environment, BeanFactory beans) {
		PageSizes configured = PageSizes.of(environment);
		return PageSizes.areCustomizable()
				? configured.customizedBy(beans.getBeanProvider(PageableHandlerMethodArgumentResolverCustomizer.class))
				: configured;
	}

	// The receiver's limit is unknown, but applications usually share their limits
	private static int largestPayload(@Nullable Environment environment, BeanFactory beans) {
		ServerProperties server = beans.getBeanProvider(ServerProperties.class).getIfAvailable();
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

}
