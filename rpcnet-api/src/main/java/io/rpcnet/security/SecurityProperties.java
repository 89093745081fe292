package io.rpcnet.security;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for authorization, bound to {@code rpcnet.security}.
 *
 * @param defaultRule Access rule for methods without an explicit rule: 'permit' allows
 * any caller, 'authenticated' requires a valid token or certificate, and 'deny' rejects
 * all callers. Defaults to 'authenticated' if the application has any access rule, an
 * issuer, an introspector, 'identities' or method security, otherwise to 'permit'.
 * @param enforce Whether to reject calls that violate an access rule. If false, such
 * calls are logged, counted and, except for 'rpcnet.Node', executed.
 * @param identities Permissions of callers without a token, by certificate identity: a
 * DNS name such as '*.shop.example.com', a SPIFFE ID such as
 * 'spiffe://example.com/director/*', or '*' for any certificate. With an issuer or an
 * introspector, a certificate without a permission of the application is anonymous.
 * @param directors DNS names or SPIFFE IDs of the directors that are trusted to forward
 * the identity of a caller without a token. Development mode trusts all development
 * certificates. An attached worker also trusts a director whose host name it has
 * verified.
 * @param contracts Access rules by contract name, including 'rpcnet.Catalog'. Each entry
 * supports 'permissions', which are all required, and 'methods', which sets 'permissions'
 * by method name. They replace '@RequiresPermission' at the same level. Case, dashes and
 * dots in names are ignored.
 * @param dpopWithoutProof Where DPoP-bound tokens are accepted as bearer tokens:
 * 'rpc-only', which token relay needs, 'accept' for RPC and HTTP, or 'reject' for
 * neither.
 * @param introspection Verification of opaque tokens.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.security")
public record SecurityProperties(@Nullable DefaultRule defaultRule, @DefaultValue("true") boolean enforce,
		@DefaultValue Map<String, List<String>> identities, @DefaultValue List<String> directors,
		@DefaultValue Map<String, Contract> contracts, @DefaultValue("reject") DpopWithoutProof dpopWithoutProof,
		@DefaultValue Introspection introspection) {

	/**
	 * Verification of opaque tokens.
	 *
	 * @param tokens Tokens to verify with the application's 'OpaqueTokenIntrospector':
	 * 'none', 'all', or 'non-jwt', which leaves JWTs to the JWT decoder. With an
	 * introspector, defaults to 'non-jwt' if there is also a JWT issuer or decoder,
	 * otherwise to 'all'.
	 * @param cacheTime How long a node caches an introspected token, and therefore how
	 * long a revoked token can still start calls.
	 * @param maxFailuresPerSecond Rejected or failed introspections of unknown tokens per
	 * second, after which a node rejects all unknown tokens. RPC calls and the HTTP
	 * gateway are counted separately.
	 */
	public record Introspection(@Nullable IntrospectedTokens tokens, @DefaultValue("30s") Duration cacheTime,
			@DefaultValue("50") int maxFailuresPerSecond) {

	}

	/**
	 * Access rules for one contract.
	 *
	 * @param permissions Permissions required to call the contract. A caller must have
	 * all of them. Replaces the annotation on the contract or on the service class.
	 * @param methods Access rules for individual methods, keyed by method name. Each
	 * entry supports 'permissions'. Case and dashes in names are ignored.
	 */
	public record Contract(@Nullable List<String> permissions, @DefaultValue Map<String, Method> methods) {

	}

	/**
	 * Access rule for one method.
	 *
	 * @param permissions Permissions required to call the method. A caller must have all
	 * of them. Replaces the annotation on the method.
	 */
	public record Method(@Nullable List<String> permissions) {

	}

}
