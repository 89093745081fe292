package io.rpcnet.security;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the rules that decide who may call which method, read from
 * {@code rpcnet.security}.
 *
 * @param defaultRule Who may call a method that has no rule. By default callers with a
 * valid token or certificate, or everybody who can connect as long as no method has a
 * rule.
 * @param enforce Whether calls that break a rule are refused. Otherwise they are let in,
 * logged and counted.
 * @param identities Permissions of callers without a token, by the name in their
 * certificate: a DNS name, such as *.shop.example.com, or a SPIFFE ID, such as
 * spiffe://example.com/director/*. A star alone stands for every certificate.
 * @param directors Names in certificates of directors that are trusted to tell who makes
 * the calls that they forward. Needed only for callers without a token. In development
 * mode, all development certificates are trusted.
 * @param contracts Rules of single contracts, by name. Case, dashes and dots of a name do
 * not matter.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.security")
public record SecurityProperties(@Nullable DefaultRule defaultRule, @DefaultValue("true") boolean enforce,
		@DefaultValue Map<String, List<String>> identities, @DefaultValue List<String> directors,
		@DefaultValue Map<String, Contract> contracts) {

	/**
	 * Create the settings.
	 */
	@ConstructorBinding
	public SecurityProperties {
	}

	/**
	 * Create the settings of a node that trusts no director.
	 * @param defaultRule as above
	 * @param enforce as above
	 * @param identities as above
	 * @param contracts as above
	 */
	public SecurityProperties(@Nullable DefaultRule defaultRule, boolean enforce, Map<String, List<String>> identities,
			Map<String, Contract> contracts) {
		this(defaultRule, enforce, identities, List.of(), contracts);
	}

	/**
	 * The rules of a contract.
	 *
	 * @param permissions Permissions that a caller needs, each of them. Replaces the rule
	 * on the contract or on the class of the service.
	 * @param methods Rules of single methods, by name. Case and dashes of a name do not
	 * matter.
	 */
	public record Contract(@Nullable List<String> permissions, @DefaultValue Map<String, Method> methods) {

	}

	/**
	 * The rule of a method.
	 *
	 * @param permissions Permissions that a caller needs, each of them. Replaces the rule
	 * on the method.
	 */
	public record Method(@Nullable List<String> permissions) {

	}

}
