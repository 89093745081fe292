package io.rpcnet.internal.check.migration;

import java.lang.reflect.Parameter;
import java.net.URI;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.format.annotation.DateTimeFormat.ISO;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.client.RpcClientProperties.Discovery;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.check.StartupCheckRunner;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.injection.FeignClients;
import io.rpcnet.internal.injection.SwitchedClients;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.wiring.ClientRuntime;

/**
 * Reports what the switched HTTP clients of an application lose. Clients that are created
 * during the startup are reported together, and later ones when they are created.
 */
public final class HttpClientReview implements StartupCheck {

	private static final String REGISTRY = "org.springframework.web.service.registry.HttpServiceProxyRegistry";

	/** The types of the parameters that configure a request instead of being sent. */
	private static final String[] CONTROL_PARAMETERS = { "feign.*", "org.springframework.web.util.*",
			"org.springframework.http.HttpMethod" };

	private static final String[] HEADERS = { "org.springframework.web.bind.annotation.RequestHeader",
			"org.springframework.web.bind.annotation.CookieValue" };

	/** The types that a controller can parse only if their format omits nothing. */
	private static final Set<Class<?>> PARSED_EXACTLY = Set.of(LocalDate.class, YearMonth.class);

	private final ConfigurableListableBeanFactory beans;

	private final ClientOptions options;

	private final SwitchedClients switched;

	private final StartupCheckRunner runner;

	public HttpClientReview(ConfigurableApplicationContext application, StartupCheckRunner runner) {
		this.beans = application.getBeanFactory();
		this.options = new ClientOptions(application.getEnvironment());
		this.switched = this.beans.getBean(SwitchedClients.BEAN, SwitchedClients.class);
		this.runner = runner;
	}

	@Override
	public List<Finding> check(ApplicationView application) {
		this.switched.onAdded((client) -> this.runner.report(find(List.of(client))));
		return find(this.switched.all());
	}

	private List<Finding> find(List<SwitchedClients.Client> clients) {
		List<Finding> findings = new ArrayList<>();
		DifferenceReport report = new DifferenceReport(StartupWarning.HTTP_CLIENT_OPTION,
				Replacement.CLIENT_INTERCEPTOR);
		Supplier<List<BeanOrigin>> application = new Lazy<>(() -> BeanOrigin.includingAncestors(this.beans));
		for (SwitchedClients.Client each : clients) {
			SwitchedClient client = SwitchedClient.of(each, this.beans);
			checkNodes(client, findings);
			report.inspect(client.scope(), "client", () -> review(client, application.get()));
		}
		findings.addAll(report.findings());
		return findings;
	}

	private void checkNodes(SwitchedClient client, List<Finding> findings) {
		List<String> targets = clientsOf(client.contract())
			.map((other) -> SwitchedClient.of(other, this.beans).target())
			.distinct()
			.sorted()
			.toList();
		if (targets.size() > 1) {
			findings.add(Finding.error(StartupWarning.MERGED_CLIENTS, client.scope(),
					"The HTTP clients of '%s' call the same nodes over RPC. If they are for different services, give each its own contract"
						.formatted(String.join("' and '", targets))));
		}
		if (discovery(client) == Discovery.GOSSIP && !OwnBeans.contain(ClusterMembership.class, this.beans)) {
			findings.add(Finding.warning(StartupWarning.MISSING_DISCOVERY, client.scope(),
					"Calls to '%s' will find no node. Set 'rpcnet.client.discovery=spring-cloud' to use the registry, 'rpcnet.cluster.seeds', or the 'addresses' of the contract"
						.formatted(client.scope())));
		}
	}

	// One client can be called before the others have been created
	private Stream<SwitchedClients.Client> clientsOf(Class<?> contract) {
		Stream<SwitchedClients.Client> declared = Stream.of(this.beans.getBeanNamesForType(contract, true, false))
			.map((name) -> new SwitchedClients.Client(name,
					ResolvableType.forClass(this.beans.getType(name, false)).toClass(), contract))
			.filter((client) -> client.type().isInterface() && isRegistered(client.bean(), client.type()));
		return Stream.concat(this.switched.all().stream().filter((client) -> client.contract() == contract), declared);
	}

	private static boolean isRegistered(String bean, Class<?> type) {
		return bean.endsWith("#" + type.getName())
				|| (bean.equals(type.getName()) && FeignClients.annotation(type).isPresent());
	}

	/** Return how a client finds its nodes, or null if their addresses are fixed. */
	private @Nullable Discovery discovery(SwitchedClient client) {
		RpcClientProperties properties = this.beans.getBean(RpcClientProperties.class);
		return (settings(client).addresses().isEmpty() && properties.directors().isEmpty()) ? properties.discovery()
				: null;
	}

	private ContractSettings settings(SwitchedClient client) {
		return this.beans.getBean(ClientRuntime.class).settings().contract(client.scope());
	}

	private Stream<Difference> review(SwitchedClient client, List<BeanOrigin> application) {
		List<Difference> found = new ArrayList<>(configuration(client, application).toList());
		if (settings(client).timeout() != null || this.options.isSet("rpcnet.client.timeout")) {
			found.removeIf((each) -> each.replacement() == Replacement.TIMEOUT);
		}
		else if (found.stream().noneMatch((each) -> each.replacement() == Replacement.TIMEOUT)) {
			found.add(Difference.lost(Difference.APPLICATION, "timeout",
					"the HTTP client's read timeout (in Feign, 60 seconds by default)", Replacement.TIMEOUT));
		}
		if (discovery(client) == Discovery.SPRING_CLOUD && hasUrl(client)) {
			found.add(
					Difference.lost(client.scope(), "url", "the 'url' that bypasses the registry", Replacement.TARGET));
		}
		return Stream
			.of(found.stream(), methods(client), fallbacks(client), ExceptionFeatures.of(client),
					callers(client, application).flatMap(ExceptionFeatures::of),
					new JacksonFeatures(application, this.options.environment()).find())
			.flatMap(Function.identity());
	}

	private boolean hasUrl(SwitchedClient client) {
		return client.feign().isPresent() && (!new FeignClients(this.beans).text(client.feign(), "url").isEmpty()
				|| this.options.isSet(FeignFeatures.PREFIX + "config." + client.id() + ".url"));
	}

	private static Stream<Difference> fallbacks(SwitchedClient client) {
		MergedAnnotation<?> feign = client.feign();
		return Stream.of("fallback", "fallbackFactory")
			.filter((attribute) -> !client.hasFallback() && feign.isPresent() && feign.hasNonDefaultValue(attribute))
			.map((attribute) -> Difference.lost(client.scope(), "fallback",
					"the Feign fallback " + feign.getClass(attribute).getName(), Replacement.FALLBACK));
	}

	private Stream<BeanOrigin> callers(SwitchedClient client, List<BeanOrigin> application) {
		List<String> names = List.of(this.beans.getDependentBeans(client.bean()));
		return application.stream().filter((bean) -> names.contains(bean.name()));
	}

	// Both registrars name the bean after the interface
	private Stream<Difference> configuration(SwitchedClient client, List<BeanOrigin> application) {
		LoadBalancerFeatures balancer = new LoadBalancerFeatures(application, this.options);
		ConfigurableListableBeanFactory context = this.switched.feignContext(client.id());
		if (context != null && client.bean().equals(client.type().getName())) {
			return Stream.concat(new FeignFeatures(application, BeanOrigin.in(context), this.options).of(client),
					balancer.of(client));
		}
		if (client.bean().endsWith("#" + client.type().getName())) {
			return Stream
				.of(new HttpServiceFeatures(application, this.options).of(client), balancer.of(client),
						registryUsers(application))
				.flatMap(Function.identity());
		}
		return Stream.of(Difference.unchecked(client.scope(), client.bean(),
				"the client '%s', which the application builds itself".formatted(client.bean()),
				Replacement.CLIENT_INTERCEPTOR));
	}

	private Stream<Difference> registryUsers(List<BeanOrigin> application) {
		return application.stream()
			.filter((bean) -> bean.is(REGISTRY))
			.flatMap((registry) -> Stream.of(this.beans.getDependentBeans(registry.name())))
			// The registry is also the factory of the client beans
			.filter((name) -> !name.contains("#"))
			.map((name) -> new Difference(Difference.APPLICATION, name,
					"The bean '%s' injects HttpServiceProxyRegistry, whose clients stay on HTTP".formatted(name),
					Replacement.CLIENT_BEAN));
	}

	private static Stream<Difference> methods(SwitchedClient client) {
		return Stream.concat(
				MappingFeatures.of(client.scope(), client.type(), client.methods(),
						(attribute) -> Replacement.find(attribute).orElse(Replacement.CLIENT_INTERCEPTOR)),
				client.methods()
					.flatMap((method) -> Stream.concat(MappingFeatures.queries(client.scope(), client.type(), method),
							Stream.of(method.getParameters())
								.flatMap((each) -> Stream.ofNullable(parameter(client.scope(), each))))));
	}

	private static @Nullable Difference parameter(String scope, Parameter parameter) {
		Class<?> type = parameter.getType();
		if (PatternMatchUtils.simpleMatch(CONTROL_PARAMETERS, type.getName())) {
			String method = parameter.getDeclaringExecutable().getName();
			return Difference
				.lost(scope, method + "." + type.getSimpleName(),
						"the %s parameter of '%s'".formatted(type.getSimpleName(), method), Replacement.CALL_OPTIONS)
				.warningIf(type.getName().startsWith("feign."));
		}
		if (type == URI.class && parameter.getAnnotations().length == 0) {
			return Difference.ofParameter(scope, parameter, "target",
					"is sent as an argument instead of selecting the server", Replacement.TARGET);
		}
		if (hasAnnotation(parameter, HEADERS)) {
			return Difference.ofParameter(scope, parameter, "header",
					"is sent as an argument instead of a header, even if the service does not declare it",
					Replacement.POSITION);
		}
		// Over HTTP, a format can drop a part of the value, such as the time of a Date
		if (!PARSED_EXACTLY.contains(type) && hasAnnotation(parameter, "org.springframework.format.annotation.*")) {
			return Difference.ofParameter(scope, parameter, "format", "loses its format", Replacement.FORMAT)
				.warningIf(keepsSeconds(parameter));
		}
		return null;
	}

	private static boolean keepsSeconds(Parameter parameter) {
		DateTimeFormat format = AnnotatedElementUtils.findMergedAnnotation(parameter, DateTimeFormat.class);
		return format != null && (format.iso() == ISO.DATE_TIME || format.pattern().contains("ss")
				|| (format.iso() == ISO.TIME && parameter.getType() == LocalTime.class));
	}

	private static boolean hasAnnotation(Parameter parameter, String... patterns) {
		return MergedAnnotations.from(parameter)
			.stream()
			.anyMatch((annotation) -> PatternMatchUtils.simpleMatch(patterns, annotation.getType().getName()));
	}

}
