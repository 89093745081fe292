package io.rpcnet.web;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.internal.web.HttpFailures;
import io.rpcnet.internal.web.ReactiveFailures;
import io.rpcnet.internal.web.ServletFailures;

/**
 * Auto-configuration that maps an {@code RpcException} or a business error thrown by a
 * web controller to the matching HTTP status. The application's exception handlers take
 * precedence.
 *
 * @since 0.1.0
 */
@AutoConfiguration(beforeName = "org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration")
@ConditionalOnWebApplication
public final class RpcProblemAutoConfiguration {

	private static HttpFailures failures(Environment environment) {
		return new HttpFailures(WrittenProperties.below("rpcnet.client", environment)
			.stream()
			.anyMatch((setting) -> setting.key().endsWith(".token.relay") && Boolean.parseBoolean(setting.value())));
	}

	/**
	 * For Spring MVC.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DispatcherServlet.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class Mvc {

		@Bean
		ServletFailures rpcServletFailures(Environment environment,
				ObjectProvider<RequestMappingHandlerAdapter> adapter) {
			return new ServletFailures(failures(environment), () -> adapter.getObject().getMessageConverters());
		}

	}

	/**
	 * For Spring WebFlux.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DispatcherHandler.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class WebFlux {

		private static final String BOOT_BEAN = "errorWebExceptionHandler";

		private static final String BOOT_CLASS = "org.springframework.boot.webflux.autoconfigure.error.DefaultErrorWebExceptionHandler";

		@Bean
		ReactiveFailures rpcReactiveFailures(Environment environment, ServerCodecConfigurer codecs, BeanFactory beans) {
			boolean beforeBoot = beans.containsBean(BOOT_BEAN)
					&& beans.getBean(BOOT_BEAN).getClass().getName().equals(BOOT_CLASS);
			return new ReactiveFailures(failures(environment), codecs.getWriters(), beforeBoot);
		}

	}

}
