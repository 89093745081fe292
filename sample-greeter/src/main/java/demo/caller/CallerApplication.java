package demo.caller;

import demo.greeter.Greeter;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

import io.rpcnet.client.ImportRpcClients;

@SpringBootApplication
@ImportRpcClients(types = Greeter.class)
public class CallerApplication {

	public static void main(String[] args) {
		// Reads caller.yml, because application.yml configures the greeter
		new SpringApplicationBuilder(CallerApplication.class).properties("spring.config.name=caller").run(args);
	}

	@Bean
	ApplicationRunner caller(Greeter greeter) {
		return (arguments) -> System.out.println(greeter.greet("Ada"));
	}

}
