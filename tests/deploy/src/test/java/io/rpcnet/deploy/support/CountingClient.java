package io.rpcnet.deploy.support;

import java.util.Map;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.client.ImportRpcClients;

/**
 * An application that lets the sample workers count words.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@ImportRpcClients(types = CountingClient.WordCount.class)
public class CountingClient {

	@RpcContract(name = "text.WordCount")
	public interface WordCount {

		@RpcMethod(idempotent = true)
		Mono<Map<String, Object>> count(byte[] chunk);

	}

}
