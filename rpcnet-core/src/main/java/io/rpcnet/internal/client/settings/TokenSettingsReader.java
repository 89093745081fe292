package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.ResolvableType;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.ReactiveOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.client.RelayFrom;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.credentials.CachedToken;
import io.rpcnet.internal.credentials.ClientCredentialsTokens;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.credentials.ProviderTokens;
import io.rpcnet.internal.credentials.TokenFile;
import io.rpcnet.internal.credentials.TokenRelay;
import io.rpcnet.internal.credentials.TokenSource;
import io.rpcnet.internal.credentials.TokenText;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.lifecycle.DeferredBeans;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.TokenConverters;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.token.RpcTokenProvider;

/**
 * Reads where calls get their tokens: from {@code rpcnet.client.token},
 * {@code rpcnet.client.contracts.<name>.token}, or a bean.
 */
public record TokenSettingsReader(ConfigurableListableBeanFactory beans, DeferredBeans deferred, CallLocals locals) {

	private static final Logger logger = LoggerFactory.getLogger(TokenSettingsReader.class);

	private static final String COMMON = ContractSettingsReader.CLIENT + ".token";

	// The filter chain of each web stack cannot be loaded on the other
	private static final String WEB_SECURITY = "org.springframework.security.web.PortMapper";

	private static final String JWT = "org.springframework.security.oauth2.jwt.Jwt";

	/**
	 * Read the settings.
	 * @param common the settings of all contracts, or null
	 * @param settings contains the settings of single contracts
	 * @param encrypted whether connections use TLS
	 * @param withholding decides which tokens attached workers do not get
	 * @return the tokens, none of which is requested yet
	 */
	public ClientTokens read(RpcClientProperties.@Nullable Token common, ClientSettings settings,
			BooleanSupplier encrypted, TokenWithholding withholding) {
		Map<String, ContractSettings> contracts = settings.contracts();
		Map<String, TokenSource> ofContracts = new HashMap<>();
		Map<String, CallerResolver> callers = new HashMap<>();
		CachedToken own = cached(common, COMMON);
		CachedToken ofApplication = (own != null) ? own : ofBean(settings);
		TokenSource ofAll = source(common, COMMON, ofApplication);
		contracts.forEach((name, contract) -> {
			RpcClientProperties.Token token = contract.token();
			if (token != null) {
				String key = ConfigurableNames.key(ContractSettingsReader.CONTRACTS, name) + ".token";
				CachedToken cached = cached(token, key);
				boolean inherits = cached == null && token.relay() && contract.addresses().isEmpty();
				ofContracts.computeIfAbsent(name, (absent) -> source(token, key, inherits ? ofApplication : cached));
				if (token.relayFrom() != null) {
					callers.put(name, callers(token, key));
				}
			}
		});
		if ((ofAll != null || !ofContracts.isEmpty()) && !encrypted.getAsBoolean()) {
			throw new FailureAnalyzedException(
					"Calls would send a token over connections without TLS, where an attacker could read and reuse it.",
					("Set an SSL bundle in 'rpcnet.server.ssl.bundle' or 'rpcnet.client.ssl.bundle', or remove "
							+ "the properties under '%s' and 'rpcnet.client.contracts.<name>.token'.")
						.formatted(COMMON));
		}
		if (ofAll != null) {
			warnOfFixedAddresses(contracts);
			contracts.forEach(TokenSettingsReader::warnOfDisabledToken);
		}
		boolean relays = ofAll instanceof TokenRelay;
		return new ClientTokens(relays ? null : ofApplication, relays ? ofAll : null, ofContracts, withholding,
				callers(common, COMMON), callers);
	}

	private CallerResolver callers(RpcClientProperties.@Nullable Token token, String key) {
		boolean explicit = token != null && token.relayFrom() == RelayFrom.EXPLICIT;
		return new CallerResolver(explicit ? key + ".relay-from" : null, false, false, this.locals);
	}

	private static void warnOfFixedAddresses(Map<String, ContractSettings> contracts) {
		List<String> keys = contracts.entrySet()
			.stream()
			.filter((contract) -> !contract.getValue().addresses().isEmpty() && contract.getValue().token() == null)
			.map((contract) -> ConfigurableNames.key(ContractSettingsReader.CONTRACTS, contract.getKey()) + ".token")
			.sorted()
			.toList();
		if (!keys.isEmpty()) {
			StartupWarning.MISSING_TOKEN.report(logger,
					"Calls to servers in 'addresses' carry no token: the token of '{}' or of an RpcTokenProvider "
							+ "bean is not sent to them. Set 'file', 'value', 'registration', 'provider' or 'relay' under '{}', "
							+ "or 'relay=false' there if the servers need no token.",
					COMMON, String.join("', '", keys));
		}
	}

	private static void warnOfDisabledToken(String name, ContractSettings contract) {
		if (contract.addresses().isEmpty()
				&& new RpcClientProperties.Token(null, null, null, null, false, null).equals(contract.token())) {
			String key = ConfigurableNames.key(ContractSettingsReader.CONTRACTS, name) + ".token";
			StartupWarning.INEFFECTIVE_PROPERTY.reportFor(name, logger,
					"'{}' names no token source, so its calls still carry the token of '{}' or of an RpcTokenProvider bean, "
							+ "even with 'relay=false'. To send none, set the token only for the contracts that need it.",
					key, COMMON);
		}
	}

	private @Nullable TokenSource source(RpcClientProperties.@Nullable Token token, String key,
			@Nullable CachedToken own) {
		return (token == null || !token.relay()) ? own : new TokenRelay(key + ".relay", own, isPresent(WEB_SECURITY),
				() -> isPresent(JWT) ? TokenConverters.describe(this.beans) : "a converter of tokens");
	}

	private @Nullable CachedToken cached(RpcClientProperties.@Nullable Token token, String key) {
		if (token == null) {
			return null;
		}
		MutuallyExclusiveConfigurationPropertiesException.throwIfMultipleNonNullValuesIn((entries) -> {
			entries.put(key + ".value", token.value());
			entries.put(key + ".file", token.file());
			entries.put(key + ".registration", token.registration());
			entries.put(key + ".provider", token.provider());
		});
		if (token.value() != null) {
			String value = token.value();
			return kept("'%s.value'".formatted(key), () -> Mono.just(value), Duration.ofDays(1));
		}
		if (token.file() != null) {
			return kept("'%s.file'".formatted(key), new TokenFile(token.file()), CachedToken.SOONEST);
		}
		if (token.registration() != null) {
			return new CachedToken("'%s.registration'".formatted(key),
					registration(token.registration(), key + ".registration"), null);
		}
		return (token.provider() != null) ? provider(token.provider(), key + ".provider") : null;
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, TokenSettingsReader.class.getClassLoader());
	}

	private static CachedToken kept(String origin, RpcTokenProvider provider, Duration interval) {
		return new CachedToken(origin, () -> provider.token().map(TokenText::read), interval);
	}

	private Supplier<Mono<TokenText>> registration(String name, String key) {
		if (!isPresent("org.springframework.security.oauth2.client.OAuth2AuthorizedClientManager")) {
			throw new FailureAnalyzedException(
					"'%s' is set, but the library that it requires is not on the classpath.".formatted(key),
					"Add the dependency org.springframework.boot:spring-boot-starter-security-oauth2-client.");
		}
		if (!hasBean(ClientRegistrationRepository.class) && !hasBean(ReactiveClientRegistrationRepository.class)) {
			throw new FailureAnalyzedException(
					"'%s' is '%s', but no OAuth 2 client is registered.".formatted(key, name),
					"Set 'spring.security.oauth2.client.registration.%s.client-id' and the related properties, and "
						.formatted(name)
							+ "add the dependency org.springframework.boot:spring-boot-starter-security-oauth2-client, "
							+ "or declare a ClientRegistrationRepository.");
		}
		Supplier<ClientCredentialsTokens> tokens = this.deferred.keep(key, () -> clientCredentials(name));
		return () -> tokens.get().get();
	}

	// Without a web server, Boot creates both kinds of repositories, otherwise the one
	// for its kind of web server
	private ClientCredentialsTokens clientCredentials(String name) {
		ClientRegistrationRepository blocking = this.beans.getBeanProvider(ClientRegistrationRepository.class)
			.getIfAvailable();
		ReactiveClientRegistrationRepository reactive = (blocking != null) ? null
				: this.beans.getBean(ReactiveClientRegistrationRepository.class);
		return new ClientCredentialsTokens(name, blocking, reactive, tokenClient(OAuth2AccessTokenResponseClient.class),
				tokenClient(ReactiveOAuth2AccessTokenResponseClient.class));
	}

	private boolean hasBean(Class<?> type) {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, type, true, false).length > 0;
	}

	private <T> @Nullable T tokenClient(Class<?> type) {
		return this.beans
			.<T>getBeanProvider(ResolvableType.forClassWithGenerics(type, OAuth2ClientCredentialsGrantRequest.class))
			.getIfUnique();
	}

	private CachedToken provider(String bean, String key) {
		List<String> names = List
			.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, RpcTokenProvider.class));
		if (!names.contains(bean)) {
			throw new FailureAnalyzedException(
					"'%s' is '%s', but no bean of type RpcTokenProvider has that name.".formatted(key, bean),
					names.isEmpty() ? "Declare an RpcTokenProvider bean." : "Use one of %s.".formatted(names));
		}
		return ofProvider("'%s'".formatted(key), () -> this.beans.getBean(bean, RpcTokenProvider.class));
	}

	private @Nullable CachedToken ofBean(ClientSettings settings) {
		List<String> named = settings.contracts()
			.values()
			.stream()
			.flatMap((contract) -> Stream.ofNullable(contract.token()))
			.flatMap((token) -> Stream.ofNullable(token.provider()))
			.toList();
		List<String> names = OwnBeans.find(this.beans,
				(context) -> OwnBeans.declaredNames(context.getBeanNamesForType(RpcTokenProvider.class))
					.stream()
					.filter((name) -> !named.contains(name) && !settings.uncalled().tokenProviders().contains(name))
					.toList());
		if (names.isEmpty()) {
			return null;
		}
		return ofProvider("the RpcTokenProvider of the application",
				() -> (names.size() == 1) ? this.beans.getBean(names.get(0), RpcTokenProvider.class)
						: this.beans.getBean(RpcTokenProvider.class));
	}

	private CachedToken ofProvider(String origin, Supplier<RpcTokenProvider> lookup) {
		return ProviderTokens.cache(origin, this.deferred.keep(origin, lookup));
	}

}
