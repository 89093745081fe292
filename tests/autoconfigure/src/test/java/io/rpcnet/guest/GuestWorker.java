package io.rpcnet.guest;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcService;

/**
 * The application of {@link GuestFacts} with a service.
 */
@EnableAutoConfiguration
@Import(GuestWorker.Greeter.class)
public class GuestWorker {

	@RpcService
	public static class Greeter {

		public String greet(String name) {
			return "Hello, " + name;
		}

	}

}
