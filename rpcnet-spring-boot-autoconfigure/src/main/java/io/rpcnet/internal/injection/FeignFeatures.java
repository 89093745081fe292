package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcCallLocal;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.client.ClientSettings;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.token.RpcTokenProvider;

/**
 * Reads {@code @FeignClient}, and warns about features that such a client loses when it
 * calls over RPC, unless the application has a replacement. OpenFeign is not a
 * dependency.
 *
 * @param beans the beans of the application
 */
public record FeignFeatures(ConfigurableListableBeanFactory beans) {

	private static final Logger logger = LoggerFactory.getLogger(FeignFeatures.class);

	static MergedAnnotation<?> annotation(Class<?> type) {
		return MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.get("org.springframework.cloud.openfeign.FeignClient");
	}

	/** Return the service that a Feign client calls, or null for any other interface. */
	public static @Nullable String serviceId(Class<?> contract, Environment environment) {
		MergedAnnotation<?> feign = annotation(contract);
		return feign.isPresent()
				? environment.resolvePlaceholders(feign.getString("name")).replaceFirst("^https?://", "") : null;
	}

	void check(Class<?> client, Class<?> contract) {
		MergedAnnotation<?> feign = annotation(client);
		if (!feign.isPresent()) {
			return;
		}
		if (ClientFallback.find(contract, this.beans) == null) {
			Stream.of("fallback", "fallbackFactory")
				.filter(feign::hasNonDefaultValue)
				.forEach((attribute) -> StartupWarning.FEIGN_FALLBACK.reportFor(Contract.nameOf(contract), logger,
						"The Feign fallback {} does not apply to RPC calls. Let it implement RpcFallback<{}>",
						feign.getClass(attribute).getName(), contract.getSimpleName()));
		}
		Class<?> interceptor = ClassUtils.resolveClassName("feign.RequestInterceptor",
				feign.getType().getClassLoader());
		List<String> interceptors = Stream
			.concat(namesOf(interceptor).stream(),
					Stream.of(feign.getClassArray("configuration"))
						.flatMap((configuration) -> Stream.of(configuration.getDeclaredMethods()))
						.filter((method) -> interceptor.isAssignableFrom(method.getReturnType()))
						.map(Method::getName))
			.distinct()
			.toList();
		if (!interceptors.isEmpty() && !sendsContext(contract)) {
			StartupWarning.FEIGN_INTERCEPTOR.report(logger,
					"Feign's request interceptors {} do not apply to RPC calls, so their headers are not sent. "
							+ "Set 'rpcnet.client.token.relay' for the user's token, and declare an RpcCallLocal or RpcClientInterceptor bean for other values",
					interceptors);
		}
	}

	private boolean sendsContext(Class<?> contract) {
		return Stream.of(RpcClientInterceptor.class, RpcCallLocal.class, RpcTokenProvider.class)
			.anyMatch((type) -> !namesOf(type).isEmpty())
				|| this.beans.getBean(RpcClientProperties.class).token() != null
				|| this.beans.getBean(ClientSettings.class).contract(Contract.nameOf(contract)).token() != null;
	}

	private List<String> namesOf(Class<?> type) {
		return List.of(this.beans.getBeanNamesForType(type, true, false));
	}

}
