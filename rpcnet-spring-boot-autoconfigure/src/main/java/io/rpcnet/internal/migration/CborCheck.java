package io.rpcnet.internal.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.cbor.JacksonCborHttpMessageConverter;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestOperations;
import org.springframework.web.client.RestTemplate;

import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns where CBOR replaces JSON in the application's HTTP requests. RpcNet puts
 * Jackson's CBOR format on the classpath, so Spring adds it to all controllers and REST
 * clients, with a default mapper.
 *
 * @param beans the beans of the application
 * @param environment contains its properties
 */
public record CborCheck(ConfigurableListableBeanFactory beans, Environment environment) {

	private static final Logger logger = LoggerFactory.getLogger(CborCheck.class);

	private static final String WEB_FLUX = "org.springframework.web.reactive.DispatcherHandler";

	private static final String MVC = "org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter";

	private static final String REMOVE = "Declare a ServerHttpMessageConvertersCustomizer bean that calls "
			+ "configureMessageConvertersList((list) -> list.removeIf(JacksonCborHttpMessageConverter.class::isInstance))";

	private static final String CONFIGURE = "Give the CBOR codecs an equally configured mapper with a CodecCustomizer bean, and then ignore this warning";

	/** Run the check, once all singletons exist. */
	public void run() {
		try {
			List<BeanOrigin> application = BeanOrigin.includingAncestors(this.beans);
			application.stream()
				.filter((bean) -> bean.is(RestOperations.class) || bean.is(RestClient.class))
				.forEach(CborCheck::checkClient);
			checkControllers(application);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.info("Cannot check whether CBOR replaces JSON in HTTP requests", ex);
		}
	}

	private static void checkClient(BeanOrigin bean) {
		List<HttpMessageConverter<?>> converters = converters(bean.singleton());
		if (converters == null) {
			report(bean, "cannot be checked, but sends request bodies as CBOR if");
		}
		else if (prefersCbor(converters)) {
			report(bean, "sends request bodies as CBOR, because");
		}
	}

	private static @Nullable List<HttpMessageConverter<?>> converters(@Nullable Object bean) {
		if (bean instanceof RestTemplate template) {
			return template.getMessageConverters();
		}
		// A generated class is a proxy or a mock, which must not be called
		if (!(bean instanceof RestClient client) || client.getClass().getName().contains("$")) {
			return null;
		}
		// Only building a copy shows them. Its request factory holds no resources
		List<HttpMessageConverter<?>> converters = new ArrayList<>();
		client.mutate()
			.requestFactory(new SimpleClientHttpRequestFactory())
			.configureMessageConverters((builder) -> builder.configureMessageConvertersList(converters::addAll))
			.build();
		return converters;
	}

	private static void report(BeanOrigin client, String finding) {
		StartupWarning.HTTP_CLIENT_OPTION.reportFor(client.name() + ".cbor", logger,
				"RpcNet adds Jackson's CBOR format. Without a Content-Type, the HTTP client '{}' {} that converter precedes the one for JSON. "
						+ "Call removeIf(JacksonCborHttpMessageConverter.class::isInstance) on its list of message converters",
				client.name(), finding);
	}

	// The first converter that can write a body decides. Without one for JSON, CBOR is
	// intended
	private static boolean prefersCbor(List<HttpMessageConverter<?>> converters) {
		List<HttpMessageConverter<?>> writers = converters.stream()
			.filter((converter) -> converter.canWrite(Map.class, null))
			.toList();
		return writers.stream().anyMatch((converter) -> converter.canWrite(Map.class, MediaType.APPLICATION_JSON))
				&& writers.get(0) instanceof JacksonCborHttpMessageConverter;
	}

	private void checkControllers(List<BeanOrigin> application) {
		boolean reactive = application.stream().anyMatch((bean) -> bean.is(WEB_FLUX));
		// The name is compared first, because Spring MVC is optional
		if (!reactive && !(application.stream().anyMatch((bean) -> bean.is(MVC))
				&& new MvcFeatures(application).mayConvertCbor())) {
			return;
		}
		List<String> bypassed = new JacksonFeatures(application, this.environment).names();
		if (!bypassed.isEmpty()) {
			StartupWarning.HIDDEN_FIELD.reportFor("cbor", logger,
					"RpcNet adds Jackson's CBOR format, so all controllers also accept 'application/cbor', without the JSON configuration in {}. "
							+ "HTTP callers can then reach any fields that it hides. {}",
					bypassed, reactive ? CONFIGURE : REMOVE);
		}
	}

}
