package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.PatternMatchUtils;

/**
 * Finds the beans and properties that configure the client of an HTTP service group. Its
 * builders are not inspected, because they hide status handlers and default requests.
 *
 * @param beans the beans of the application
 * @param options its properties
 */
record HttpServiceFeatures(List<BeanOrigin> beans, ClientOptions options) {

	private static final String FALLBACK = "org.springframework.cloud.client.circuitbreaker.httpservice.HttpServiceFallback";

	private static final String[] INTERFACES = { "org.springframework.web.service.*",
			"org.springframework.boot.http.client.*", "org.springframework.boot.restclient.RestClientCustomizer",
			"org.springframework.boot.webclient.WebClientCustomizer",
			"org.springframework.boot.http.codec.CodecCustomizer",
			"org.springframework.boot.http.converter.autoconfigure.ClientHttpMessageConvertersCustomizer",
			"org.springframework.http.converter.HttpMessageConverter",
			"org.springframework.http.client.reactive.ClientHttpConnector" };

	Stream<Difference> of(SwitchedClient client) {
		return Stream
			.of(extensions(), fallbacks(client), this.options.below("spring.http.clients", Difference.APPLICATION),
					this.options.below("spring.http.serviceclient." + client.id(), client.scope()))
			.flatMap(Function.identity());
	}

	private Stream<Difference> extensions() {
		return this.beans.stream()
			.flatMap((bean) -> bean.asExtension(Difference.APPLICATION, HttpServiceFeatures::isExtensionPoint,
					Replacement.CLIENT_INTERCEPTOR));
	}

	private static boolean isExtensionPoint(Class<?> type) {
		return type.isInterface() ? PatternMatchUtils.simpleMatch(INTERFACES, type.getName())
				: type.getName().equals("org.springframework.boot.http.client.HttpClientSettings");
	}

	private Stream<Difference> fallbacks(SwitchedClient client) {
		if (client.hasFallback()) {
			return Stream.empty();
		}
		return this.beans.stream()
			.flatMap((bean) -> MergedAnnotations.from(bean.type()).stream(FALLBACK))
			.filter((fallback) -> applies(fallback, client))
			.map((fallback) -> Difference.lost(client.scope(), "fallback",
					"@HttpServiceFallback(%s)".formatted(fallback.getClass("value").getSimpleName()),
					Replacement.FALLBACK));
	}

	private static boolean applies(MergedAnnotation<?> fallback, SwitchedClient client) {
		return (fallback.hasDefaultValue("group") || fallback.getString("group").equals(client.id()))
				&& (fallback.hasDefaultValue("service")
						|| List.of(fallback.getClassArray("service")).contains(client.type()));
	}

}
