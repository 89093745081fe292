package io.rpcnet.internal.check.payload;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.http.MediaType;
import org.springframework.http.codec.DecoderHttpMessageReader;
import org.springframework.http.codec.EncoderHttpMessageWriter;
import org.springframework.http.codec.JacksonCodecSupport;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.settings.OptionalBeans;

/**
 * The mappers with which HTTP message converters and codecs handle JSON. They need not be
 * beans.
 *
 * @param writing the mappers of responses
 * @param reading the mappers of requests
 */
record ConverterMappers(List<ObjectMapper> writing, List<ObjectMapper> reading) {

	static final String MVC = "org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter";

	static final String WEBFLUX = "org.springframework.http.codec.ServerCodecConfigurer";

	/** Find the mappers. This creates the beans that contain them. */
	static ConverterMappers of(ConfigurableListableBeanFactory beans) {
		if (OptionalBeans.findName(beans, List.of(MVC)) != null) {
			return Web.ofMvc(beans);
		}
		return (OptionalBeans.findName(beans, List.of(WEBFLUX)) != null) ? Web.ofWebFlux(beans)
				: new ConverterMappers(List.of(), List.of());
	}

	/** Uses optional classes. Spring selects the first converter that supports a body. */
	private static final class Web {

		private static ConverterMappers ofMvc(ListableBeanFactory beans) {
			List<ObjectMapper> mappers = beans.getBeanProvider(RequestMappingHandlerAdapter.class)
				.stream()
				.flatMap((adapter) -> first(adapter.getMessageConverters(),
						(each) -> each.canWrite(Object.class, MediaType.APPLICATION_JSON)))
				.toList();
			return new ConverterMappers(mappers, mappers);
		}

		private static ConverterMappers ofWebFlux(ListableBeanFactory beans) {
			ObjectProvider<ServerCodecConfigurer> codecs = beans.getBeanProvider(ServerCodecConfigurer.class);
			ResolvableType any = ResolvableType.forClass(Object.class);
			Stream<ObjectMapper> writing = codecs.stream()
				.flatMap((all) -> first(all.getWriters(), (each) -> each.canWrite(any, MediaType.APPLICATION_JSON)));
			Stream<ObjectMapper> reading = codecs.stream()
				.flatMap((all) -> first(all.getReaders(), (each) -> each.canRead(any, MediaType.APPLICATION_JSON)));
			return new ConverterMappers(writing.toList(), reading.toList());
		}

		private static <T> Stream<ObjectMapper> first(List<T> converters, Predicate<T> supports) {
			return converters.stream().filter(supports).flatMap(Web::mapper).limit(1);
		}

		private static Stream<ObjectMapper> mapper(Object converter) {
			Object codec = (converter instanceof EncoderHttpMessageWriter<?> writer) ? writer.getEncoder()
					: (converter instanceof DecoderHttpMessageReader<?> reader) ? reader.getDecoder() : converter;
			if (codec instanceof JacksonCodecSupport<?> reactive) {
				return Stream.of(reactive.getMapper());
			}
			return (codec instanceof JacksonJsonHttpMessageConverter json) ? Stream.of(json.getMapper())
					: Stream.empty();
		}

	}

}
