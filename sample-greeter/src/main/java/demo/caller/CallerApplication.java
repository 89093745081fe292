package demo.caller;

import demo.greeter.Greeter;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import io.rpcnet.client.RpcClient;

@SpringBootApplication
public class CallerApplication {

	public static void main(String[] args) {
		SpringApplication.run(CallerApplication.class, args);
	}

	@Bean
	ApplicationRunner caller(@RpcClient Greeter greeter) {
		return (arguments) -> System.out.println(greeter.greet("Ada"));
	}

}
