package io.rpcnet.deploy.kubernetes;

import java.time.Duration;

import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.service.RpcServerInterceptor;

/**
 * Makes a sample load data for ten seconds, and give wrong responses until then.
 */
class WarmUp implements ApplicationRunner, RpcServerInterceptor {

	static final String LOADED = "The data is loaded";

	private volatile boolean loaded;

	@Override
	public void run(ApplicationArguments arguments) {
		Mono.delay(Duration.ofSeconds(10)).block();
		this.loaded = true;
		LoggerFactory.getLogger(WarmUp.class).info(LOADED);
	}

	@Override
	public Flux<Object> intercept(Call call, Chain chain) {
		return (this.loaded || !call.route().startsWith("demo.")) ? chain.proceed() : Flux.just("Hello stranger");
	}

}
