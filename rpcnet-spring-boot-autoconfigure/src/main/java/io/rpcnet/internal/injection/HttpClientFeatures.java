package io.rpcnet.internal.injection;

import java.net.URI;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
import io.rpcnet.internal.migration.SwitchedClient;
import io.rpcnet.internal.settings.OwnBeans;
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
			.map(this::service)
			.orElse(null);
	}

	private String service(MergedAnnotation<?> feign) {
		return text(feign, "name").replaceFirst("^https?://", "");
	}

	private String text(MergedAnnotation<?> feign, String attribute) {
		return InjectionPointScanner.environment(this.beans).resolvePlaceholders(feign.getString(attribute));
	}

	/** Warn about a client, and describe it for the review of its other features. */
	SwitchedClient check(String bean, Class<?> client, Class<?> contract) {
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
		Map<String, List<String>> lost = lostOptions(bean, feign, own, contract, discovery == Discovery.SPRING_CLOUD);
		if (!lost.isEmpty()) {
			StartupWarning.HTTP_CLIENT_OPTION.reportFor(name, logger,
					"RPC calls to '{}' ignore these options of its HTTP client: {}", name,
					String.join("; ", lost.keySet()));
		}
		Set<String> reported = new HashSet<>();
		lost.values().forEach(reported::addAll);
		boolean fallback = FallbackBeans.findName(contract, this.beans) != null;
		if (feign.isPresent()) {
			if (!fallback) {
				checkFallback(feign, contract);
			}
			reported.addAll(checkInterceptors(feign, own));
		}
		String id = id(bean, feign);
		return new SwitchedClient(bean, client, contract, feign, id, feign.isPresent() ? service(feign) : id,
				hasTimeout(own), fallback, reported);
	}

	/** Return the Feign context or the HTTP service group of a client. */
	private String id(String bean, MergedAnnotation<?> feign) {
		return feign.isPresent() ? text(feign, feign.hasDefaultValue("contextId") ? "name" : "contextId")
				: bean.split("#")[0];
	}

	private boolean hasTimeout(ContractSettings own) {
		return own.timeout() != null || isSet("rpcnet.client.timeout");
	}

	/**
	 * Return the text for each lost option, with the properties and beans that set it.
	 */
	private Map<String, List<String>> lostOptions(String bean, MergedAnnotation<?> feign, ContractSettings own,
			Class<?> contract, boolean registry) {
		List<String> prefixes = feign.isPresent() ? List.of(FEIGN + "default", FEIGN + id(bean, feign))
				: List.of("spring.http.serviceclient." + id(bean, feign));
		Predicate<String> set = (setting) -> prefixes.stream().anyMatch((prefix) -> isSet(prefix + "." + setting));
		Map<String, List<String>> lost = new LinkedHashMap<>();
		if (set.test("dismiss404") || (feign.isPresent() && feign.getBoolean("dismiss404"))) {
			lost.put("'dismiss404' (return an empty result, or catch NOT_FOUND)", List.of("dismiss404"));
		}
		Set<String> decoders = feign.isPresent() ? feignBeans(feign, "feign.codec.ErrorDecoder") : Set.of();
		if (set.test("error-decoder") || !decoders.isEmpty()) {
			lost.put("an ErrorDecoder (declare business errors, or catch RpcException)",
					Stream.concat(Stream.of("error-decoder"), decoders.stream()).toList());
		}
		if (registry && (set.test("url") || (feign.isPresent() && !text(feign, "url").isEmpty()))) {
			lost.put("'url' (set the contract's 'addresses' to bypass the registry)", List.of("url"));
		}
		if (set.test("read-timeout") && !hasTimeout(own)) {
			lost.put("'read-timeout' (set 'rpcnet.client.timeout')", List.of("read-timeout"));
		}
		List<String> headers = List.of("default-header", "default-request-headers");
		if (headers.stream().anyMatch(set) && !replacesHeaders(own, 1)) {
			lost.put("default headers (declare an RpcClientInterceptor)", headers);
		}
		if (Stream.of(contract.getMethods())
			.flatMap((method) -> Stream.of(method.getParameters()))
			.anyMatch((parameter) -> parameter.getType() == URI.class && parameter.getAnnotations().length == 0)) {
			lost.put("a URI parameter as the target (select nodes by tags)", List.of());
		}
		return lost;
	}

	private boolean isSet(String property) {
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
		return WrittenProperties.sources(InjectionPointScanner.environment(this.beans))
			.anyMatch((source) -> source.stream().anyMatch((each) -> name.equals(each) || name.isAncestorOf(each)));
	}

	private void checkFallback(MergedAnnotation<?> feign, Class<?> contract) {
		Stream.of("fallback", "fallbackFactory")
			.filter(feign::hasNonDefaultValue)
			.forEach((attribute) -> StartupWarning.FEIGN_FALLBACK.reportFor(Contract.nameOf(contract), logger,
					"The Feign fallback {} does not apply to RPC calls. Let it implement RpcFallback<{}>",
					feign.getClass(attribute).getName(), contract.getSimpleName()));
	}

	/**
	 * Warn about request interceptors, and return the names of those that are reported.
	 */
	private Set<String> checkInterceptors(MergedAnnotation<?> feign, ContractSettings own) {
		Set<String> interceptors = feignBeans(feign, "feign.RequestInterceptor");
		if (replacesHeaders(own, interceptors.size())) {
			return Set.of();
		}
		RpcClientProperties.Token token = (own.token() != null) ? own.token()
				: this.beans.getBean(RpcClientProperties.class).token();
		String advice = (token != null && token.relay()) ? "The user's token is already relayed. Declare"
				: "Set 'rpcnet.client.token.relay' for the user's token, and declare";
		interceptors.forEach((name) -> StartupWarning.FEIGN_INTERCEPTOR.reportFor(name, logger,
				"Feign's request interceptor '{}' does not apply to RPC calls, so its headers are not sent. "
						+ "{} an RpcCallLocal or RpcClientInterceptor bean for other values",
				name, advice));
		return interceptors;
	}

	/**
	 * Return the beans of a type, in the application and in the client's configuration.
	 */
	private Set<String> feignBeans(MergedAnnotation<?> feign, String className) {
		Class<?> type = ClassUtils.resolveClassName(className, feign.getType().getClassLoader());
		Set<String> names = new LinkedHashSet<>(
				OwnBeans.declaredNames(this.beans.getBeanNamesForType(type, true, false)));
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
