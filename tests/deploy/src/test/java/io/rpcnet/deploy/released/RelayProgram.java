package io.rpcnet.deploy.released;

import java.security.Principal;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Import;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

/**
 * A director and an attached worker that call each other on behalf of their callers, with
 * the current or the released library.
 */
public final class RelayProgram {

	private RelayProgram() {
	}

	/**
	 * Run the program.
	 * @param arguments {@code director} or {@code worker}; then properties
	 */
	public static void main(String[] arguments) {
		new SpringApplicationBuilder(arguments[0].equals("director") ? Director.class : Worker.class)
			.web(WebApplicationType.NONE)
			.run(arguments);
	}

	private static Mono<String> name(RpcContext context) {
		Principal user = context.principal();
		return Mono.just((user != null) ? user.getName() : "anonymous");
	}

	/** The contract of the attached workers. */
	@RpcContract(name = "relay.Till")
	interface Till {

		Mono<String> user(RpcContext context);

		Mono<String> userAtOffice(RpcContext context);

		Mono<Boolean> hasToken(RpcContext context);

	}

	/** The contract of the directors. */
	@RpcContract(name = "relay.Office")
	interface Office {

		Mono<String> user(RpcContext context);

		Mono<String> userAtTill(RpcContext context);

	}

	@RpcService
	record TillService(Office office) implements Till {

		@Override
		public Mono<String> user(RpcContext context) {
			return name(context);
		}

		@Override
		public Mono<String> userAtOffice(RpcContext context) {
			return this.office.user(context);
		}

		@Override
		public Mono<Boolean> hasToken(RpcContext context) {
			return Mono.just(context.principal() instanceof Authentication user && user.getPrincipal() instanceof Jwt);
		}

	}

	@RpcService
	record OfficeService(Till till) implements Office {

		@Override
		public Mono<String> user(RpcContext context) {
			return name(context);
		}

		@Override
		public Mono<String> userAtTill(RpcContext context) {
			return this.till.user(context);
		}

	}

	@EnableAutoConfiguration
	@Import(TillService.class)
	@ImportRpcClients(types = Office.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	@Import(OfficeService.class)
	@ImportRpcClients(types = Till.class)
	static class Director {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Till.class, Office.class })
	static class Caller {

	}

}
