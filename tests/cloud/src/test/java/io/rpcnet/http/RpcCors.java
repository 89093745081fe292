package io.rpcnet.http;

import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

// tag::cors[]
@Configuration(proxyBeanMethods = false)
class RpcCors implements WebMvcConfigurer {

	@Override
	public void addCorsMappings(CorsRegistry registry) {
		registry.addMapping("/rpc/**")
			.allowedOrigins("https://app.example.org")
			.exposedHeaders("Rpcnet-Request-Id", "Retry-After");
	}

}
// end::cors[]
