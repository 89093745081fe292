package io.rpcnet.docs.stock;

import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import io.rpcnet.RpcService;

@SpringBootApplication
public class StockApplication {

	@Bean
	@RpcService
	Notices notices() {
		return (text) -> "%s: %s".formatted(MDC.get("tenant"), text);
	}

}
