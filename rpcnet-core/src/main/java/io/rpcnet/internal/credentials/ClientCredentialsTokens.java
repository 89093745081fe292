package io.rpcnet.internal.credentials;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.ReactiveOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientClientCredentialsTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Gets tokens with the client credentials of an OAuth 2 registration. Uses the
 * application's client for the token endpoint if there is one, otherwise Spring
 * Security's default.
 * <p>
 * An {@code OAuth2AuthorizedClientManager} of the application is not used. Most
 * applications have the one that Spring Security creates for HTTP, which works only
 * during a request. And any of them would return a rejected token again until it expires.
 *
 * @param registration the name of the registration
 * @param registrations the repository of a servlet application
 * @param reactiveRegistrations the repository of a reactive application
 * @param client the application's blocking client for the token endpoint
 * @param reactiveClient its reactive client
 */
public record ClientCredentialsTokens(String registration, @Nullable ClientRegistrationRepository registrations,
		@Nullable ReactiveClientRegistrationRepository reactiveRegistrations,
		@Nullable OAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> client,
		@Nullable ReactiveOAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> reactiveClient)
		implements
			Supplier<Mono<TokenText>> {

	/**
	 * Request a token from the token endpoint.
	 * @return a new token
	 */
	@Override
	public Mono<TokenText> get() {
		return find()
			.switchIfEmpty(Mono.error(() -> new IllegalStateException(
					"'spring.security.oauth2.client.registration.%s' is not configured".formatted(this.registration))))
			.map(OAuth2ClientCredentialsGrantRequest::new)
			.flatMap(this::request)
			.map((response) -> text(response.getAccessToken()));
	}

	private Mono<ClientRegistration> find() {
		ClientRegistrationRepository known = this.registrations;
		return (known != null) ? Mono.fromCallable(() -> known.findByRegistrationId(this.registration))
				: Objects.requireNonNull(this.reactiveRegistrations).findByRegistrationId(this.registration);
	}

	private Mono<OAuth2AccessTokenResponse> request(OAuth2ClientCredentialsGrantRequest request) {
		OAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> client = this.client;
		ReactiveOAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> reactive = this.reactiveClient;
		if (client == null && reactive != null) {
			return reactive.getTokenResponse(request);
		}
		return Mono.fromCallable(() -> ((client != null) ? client : defaultClient()).getTokenResponse(request))
			.subscribeOn(RpcScheduler.CREDENTIALS.get());
	}

	// Spring would choose Reactor Netty or the JDK's HttpClient, which need a thread of
	// boundedElastic() or of the common pool
	private static RestClientClientCredentialsTokenResponseClient defaultClient() {
		SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
		requests.setConnectTimeout(CachedToken.LONGEST_WAIT);
		requests.setReadTimeout(CachedToken.LONGEST_WAIT);
		RestClientClientCredentialsTokenResponseClient client = new RestClientClientCredentialsTokenResponseClient();
		client.setRestClient(RestClient.builder()
			.requestFactory(requests)
			.configureMessageConverters((converters) -> converters.addCustomConverter(new FormHttpMessageConverter())
				.addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
			.defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
			.build());
		return client;
	}

	private static TokenText text(OAuth2AccessToken token) {
		TokenText read = TokenText.read(token.getTokenValue());
		return (read.end() != null) ? read : new TokenText(read.token(), end(token));
	}

	private static @Nullable Instant end(OAuth2AccessToken token) {
		Instant from = token.getIssuedAt();
		Instant to = token.getExpiresAt();
		// Spring Security sets a lifetime of one second if the issuer does not return any
		return (from != null && to != null && Duration.between(from, to).toSeconds() > 1) ? to : null;
	}

}
