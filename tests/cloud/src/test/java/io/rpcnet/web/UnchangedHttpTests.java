package io.rpcnet.web;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.test.web.client.MockRestServiceServer;
import org.springframework.test.web.client.match.MockRestRequestMatchers;
import org.springframework.test.web.client.response.MockRestResponseCreators;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter adds no CBOR to the HTTP requests of an application.
 */
class UnchangedHttpTests {

	@Test
	void mvcControllerDoesNotOfferCbor() {
		new WebApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(JacksonAutoConfiguration.class, HttpMessageConvertersAutoConfiguration.class,
							DispatcherServletAutoConfiguration.class, WebMvcAutoConfiguration.class))
			.withBean(Accounts.class)
			.run((context) -> assertThat(
					MockMvcTester.from(context).get().uri("/account").accept(MediaType.APPLICATION_CBOR))
				.hasStatus(HttpStatus.NOT_ACCEPTABLE));
	}

	@Test
	void webFluxControllerDoesNotOfferCbor() {
		new ReactiveWebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class, WebFluxAutoConfiguration.class))
			.withBean(Accounts.class)
			.run((context) -> WebTestClient.bindToApplicationContext(context)
				.build()
				.get()
				.uri("/account")
				.accept(MediaType.APPLICATION_CBOR)
				.exchange()
				.expectStatus()
				.isEqualTo(HttpStatus.NOT_ACCEPTABLE));
	}

	@Test
	void templateWhoseJsonConverterIsLastPostsJson() {
		RestTemplate template = new RestTemplate();
		template.getMessageConverters().removeIf(JacksonJsonHttpMessageConverter.class::isInstance);
		template.getMessageConverters().add(new JacksonJsonHttpMessageConverter());
		MockRestServiceServer server = MockRestServiceServer.createServer(template);
		server.expect(MockRestRequestMatchers.content().contentType(MediaType.APPLICATION_JSON))
			.andRespond(MockRestResponseCreators.withSuccess());
		template.postForLocation("/account", Map.of("name", "ada"));
		server.verify();
	}

	record Account(String name) {
	}

	@RestController
	static class Accounts {

		@GetMapping("/account")
		Account account() {
			return new Account("ada");
		}

	}

}
