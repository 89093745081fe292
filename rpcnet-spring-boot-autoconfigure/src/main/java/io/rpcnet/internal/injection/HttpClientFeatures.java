package io.rpcnet.internal.injection;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcCallLocal;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.client.RpcClientProperties.Discovery;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.token.RpcTokenProvider;

/**
 * Reads how a Feign or HTTP service client is configured, and warns about what it loses
 * when it calls over RPC, unless the application has a replacement. OpenFeign is not a
 * dependency.
 */
public final class HttpClientFeatures {

	private static final Logger logger = LoggerFactory.getLogger(HttpClientFeatures.class);

	private static final String FEIGN = "spring.cloud.openfeign.client.config.";

	private final ConfigurableListableBeanFactory beans;

	/** What the first client of each contract calls over HTTP. */
	private final Map<Class<?>, String> targets = new ConcurrentHashMap<>();

	public HttpClientFeatures(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	static MergedAnnotation<?> annotation(Class<?> type) {
		return MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.get("org.springframework.cloud.openfeign.FeignClient");
	}

	/**
	 * Return the service that the Feign client of a contract calls, or null if it has
	 * none.
	 */
	public @Nullable String serviceId(Class<?> contract) {
		return Stream
			.concat(Stream.of(contract),
					namesOf(contract).stream().map((name) -> this.beans.getType(name, false)).filter(Objects::nonNull))
			.map(HttpClientFeatures::annotation)
			.filter(MergedAnnotation::isPresent)
			.findFirst()
			.map((feign) -> text(feign, "name").replaceFirst("^https?://", ""))
			.orElse(null);
	}

	private String text(MergedAnnotation<?> feign, String attribute) {
		return InjectionPointScanner.environment(this.beans).resolvePlaceholders(feign.getString(attribute));
	}

	void check(String bean, Class<?> client, Class<?> contract) {
		MergedAnnotation<?> feign = annotation(client);
		String target = feign.isPresent()
				? (text(feign, "name") + " " + text(feign, "url") + text(feign, "path")).strip() : bean;
		String first = this.targets.putIfAbsent(contract, target);
		String name = Contract.nameOf(contract);
		if (first != null && !first.equals(target)) {
			StartupWarning.MERGED_CLIENTS.reportFor(name, logger,
					"The HTTP clients of '{}' and '{}' call the same nodes over RPC. If they are for different services, give each its own contract",
					first, target);
		}
		ContractSettings own = this.beans.getBean(ClientRuntime.class).settings().contract(name);
		RpcClientProperties properties = this.beans.getBean(RpcClientProperties.class);
		Discovery discovery = (own.addresses().isEmpty() && properties.directors().isEmpty()) ? properties.discovery()
				: null;
		if (discovery == Discovery.GOSSIP && namesOf(ClusterMembership.class).isEmpty()) {
			StartupWarning.MISSING_DISCOVERY.reportFor(name, logger,
					"Calls to '{}' will find no node. Set 'rpcnet.client.discovery=spring-cloud' to use the registry, 'rpcnet.cluster.seeds', or the 'addresses' of the contract",
					name);
		}
		List<String> lost = lostOptions(bean, feign, own, contract, discovery == Discovery.SPRING_CLOUD);
		if (!lost.isEmpty()) {
			StartupWarning.HTTP_CLIENT_OPTION.reportFor(name, logger,
					"RPC calls to '{}' ignore these options of its HTTP client: {}", name, String.join("; ", lost));
		}
		if (feign.isPresent()) {
			checkFeignBeans(feign, own, contract);
		}
	}

	private List<String> lostOptions(String bean, MergedAnnotation<?> feign, ContractSettings own, Class<?> contract,
			boolean registry) {
		List<String> prefixes = feign.isPresent()
				? List.of(FEIGN + "default",
						FEIGN + text(feign, feign.hasDefaultValue("contextId") ? "name" : "contextId"))
				: List.of("spring.http.serviceclient." + bean.split("#")[0]);
		Predicate<String> set = (setting) -> prefixes.stream().anyMatch((prefix) -> isSet(prefix + "." + setting));
		List<String> lost = new ArrayList<>();
		if (set.test("dismiss404") || (feign.isPresent() && feign.getBoolean("dismiss404"))) {
			lost.add("'dismiss404' (return an empty result, or catch NOT_FOUND)");
		}
		if (set.test("error-decoder")
				|| (feign.isPresent() && !feignBeans(feign, "feign.codec.ErrorDecoder").isEmpty())) {
			lost.add("an ErrorDecoder (declare business errors, or catch RpcException)");
		}
		if (registry && (set.test("url") || (feign.isPresent() && !text(feign, "url").isEmpty()))) {
			lost.add("'url' (set the contract's 'addresses' to bypass the registry)");
		}
		if (set.test("read-timeout") && own.timeout() == null && !isSet("rpcnet.client.timeout")) {
			lost.add("'read-timeout' (set 'rpcnet.client.timeout')");
		}
		if (Stream.of("default-header", "default-request-headers").anyMatch(set) && !replacesHeaders(own, 1)) {
			lost.add("default headers (declare an RpcClientInterceptor)");
		}
		if (Stream.of(contract.getMethods())
			.flatMap((method) -> Stream.of(method.getParameters()))
			.anyMatch((parameter) -> parameter.getType() == URI.class && parameter.getAnnotations().length == 0)) {
			lost.add("a URI parameter as the target (select nodes by tags)");
		}
		return lost;
	}

	private boolean isSet(String property) {
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
		return WrittenProperties.sources(InjectionPointScanner.environment(this.beans))
			.anyMatch((source) -> source.stream().anyMatch((each) -> name.equals(each) || name.isAncestorOf(each)));
	}

	private void checkFeignBeans(MergedAnnotation<?> feign, ContractSettings own, Class<?> contract) {
		if (FallbackBeans.findName(contract, this.beans) == null) {
			Stream.of("fallback", "fallbackFactory")
				.filter(feign::hasNonDefaultValue)
				.forEach((attribute) -> StartupWarning.FEIGN_FALLBACK.reportFor(Contract.nameOf(contract), logger,
						"The Feign fallback {} does not apply to RPC calls. Let it implement RpcFallback<{}>",
						feign.getClass(attribute).getName(), contract.getSimpleName()));
		}
		Set<String> interceptors = feignBeans(feign, "feign.RequestInterceptor");
		if (!replacesHeaders(own, interceptors.size())) {
			StartupWarning.FEIGN_INTERCEPTOR.report(logger,
					"Feign's request interceptors {} do not apply to RPC calls, so their headers are not sent. "
							+ "Set 'rpcnet.client.token.relay' for the user's token, and declare an RpcCallLocal or RpcClientInterceptor bean for other values",
					interceptors);
		}
	}

	/**
	 * Return the beans of a type, in the application and in the client's configuration.
	 */
	private Set<String> feignBeans(MergedAnnotation<?> feign, String className) {
		Class<?> type = ClassUtils.resolveClassName(className, feign.getType().getClassLoader());
		Set<String> names = new LinkedHashSet<>(namesOf(type));
		Stream.of(feign.getClassArray("configuration"))
			.flatMap((configuration) -> Stream.of(configuration.getDeclaredMethods()))
			.filter((method) -> type.isAssignableFrom(method.getReturnType()))
			.forEach((method) -> names.add(method.getName()));
		return names;
	}

	// A token or a call-local replaces one source of headers, an interceptor all
	private boolean replacesHeaders(ContractSettings own, int sources) {
		boolean token = !namesOf(RpcTokenProvider.class).isEmpty()
				|| this.beans.getBean(RpcClientProperties.class).token() != null || own.token() != null;
		return !namesOf(RpcClientInterceptor.class).isEmpty()
				|| namesOf(RpcCallLocal.class).size() + (token ? 1 : 0) >= sources;
	}

	private List<String> namesOf(Class<?> type) {
		return List.of(this.beans.getBeanNamesForType(type, true, false));
	}

}
