package io.rpcnet.benchmarks.echo;

import java.io.IOException;
import java.util.List;

import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AccessToken.TokenType;

import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.Observing;

/**
 * This starter's typed client, which calls for one user after the other and relays their
 * tokens. The user is in the thread's security context, as on a request thread of Spring
 * MVC.
 */
public final class RpcNetRelayingClient implements EchoClient {

	private final RpcNetClient client = new RpcNetClient(Observing.METERS_AND_USER_TOKENS);

	private SecurityContext[] users = {};

	/** Not synchronized: a race only repeats a user. */
	private int next;

	@Override
	public void connect(int port, Certificates certificates) throws IOException {
		this.users = certificates.token()
			.ofUsers()
			.stream()
			.map(RpcNetRelayingClient::authenticatedWith)
			.toArray(SecurityContext[]::new);
		this.client.connect(port, certificates);
	}

	private static SecurityContext authenticatedWith(String token) {
		return new SecurityContextImpl(UsernamePasswordAuthenticationToken.authenticated("user",
				new OAuth2AccessToken(TokenType.BEARER, token, null, null), List.of()));
	}

	@Override
	public void record(EchoRecord value, Completion completion) {
		int user = this.next;
		this.next = (user + 1 < this.users.length) ? user + 1 : 0;
		SecurityContextHolder.setContext(this.users[user]);
		this.client.record(value, completion);
	}

}
