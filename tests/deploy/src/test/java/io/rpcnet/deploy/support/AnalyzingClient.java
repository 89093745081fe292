package io.rpcnet.deploy.support;

import java.util.Map;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.client.ImportRpcClients;

/**
 * An application that lets the sample workers analyze documents.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@ImportRpcClients(types = { AnalyzingClient.Analyzer.class, AnalyzingClient.Missing.class })
public class AnalyzingClient {

	@RpcContract(name = "text.Analyzer")
	public interface Analyzer {

		Flux<Map<String, Object>> analyze(Flux<byte[]> document);

	}

	/**
	 * A contract that no worker has, so that there is an error to count.
	 */
	@RpcContract(name = "text.Missing")
	public interface Missing {

		Mono<String> call();

	}

}
