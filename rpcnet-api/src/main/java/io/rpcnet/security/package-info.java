/**
 * Configuration properties for authorization (access control).
 * <h2>Callers and rules</h2>
 * <p>
 * A caller is identified by the token of its request, otherwise by the token in the
 * RSocket SETUP frame, and otherwise by its certificate. On a node with an issuer or
 * introspector, a certificate identifies the caller of the application's methods only if
 * it is a development certificate, or has a permission outside of {@code rpcnet:*}. Each
 * call has its own security context, which is cleared when the call completes. An invalid
 * token fails the call, even if its method is open to any caller, but does not close the
 * connection. Health checks ignore tokens. A node without an issuer or introspector
 * treats the caller of an open method as anonymous, and can relay its token. In
 * development mode, such a node does so for each token that is not a valid development
 * token.
 * <p>
 * Each key of {@code rpcnet.security.identities} is a DNS name or a SPIFFE ID, and is
 * written in brackets and quotes. An asterisk matches one whole label of a DNS name, or
 * one segment of a path.
 * <p>
 * The application fails to start if a rule is empty, refers to an unknown method or can
 * never be satisfied. After a Spring Cloud refresh, changed properties also apply to open
 * connections. If any new value is invalid, the node logs the reason and applies none of
 * the changes. See {@link io.rpcnet.RequiresPermission} for the precedence of rules.
 * <p>
 * A member without an RPC listener, such as one with the {@code client} role, cannot
 * verify tokens. If an operator uses a token, such a member therefore grants
 * {@code rpcnet:read} or {@code rpcnet:messages} only if it also grants that permission
 * to the node that forwards the query. This applies even if
 * {@code rpcnet.security.directors} lists that node.
 * <h2>JWT verification</h2>
 * <p>
 * RPC calls accept the same tokens as HTTP requests to the same application, and get the
 * same Spring Security authorities:
 * <ul>
 * <li>All properties under {@code spring.security.oauth2.resourceserver.jwt} apply.
 * {@code public-key-location} is used only if neither {@code issuer-uri} nor
 * {@code jwk-set-uri} is set. {@code authorities-claim-expressions} needs
 * {@code spring-security-oauth2-resource-server}. With that library on the classpath, a
 * handler also receives a {@code JwtAuthenticationToken}, as it does over HTTP.</li>
 * <li>{@code OAuth2TokenValidator<Jwt>} beans, decoder builder customizers, and a
 * {@code JwtAuthenticationConverter} bean or its reactive counterpart apply. Converter
 * beans of other types also apply, unless the application uses Spring Boot's default
 * filter chain, which ignores them.</li>
 * <li>A {@code JwtDecoder} or {@code ReactiveJwtDecoder} bean replaces the properties,
 * unless its {@code defaultCandidate} is false.</li>
 * </ul>
 * <p>
 * RPC differs from HTTP as follows:
 * <ul>
 * <li>Tokens of type {@code at+jwt} or {@code application/at+jwt} are also accepted.</li>
 * <li>Without Spring Boot's decoder for HTTP, {@code jws-algorithms} defaults to all RSA
 * and ECDSA algorithms.</li>
 * <li>Access rules read permissions from the {@code permissions} claim, in addition to
 * {@code scope} and {@code scp}, and can omit the {@code SCOPE_} prefix. In an
 * application with a filter chain and a decoder, a rule with a prefix matches only the
 * claim that HTTP reads. A scope that begins with {@code ROLE_} or {@code FACTOR_}
 * matches only with the prefix, so that a scope cannot grant a role.</li>
 * <li>The issuer's keys are fetched when the first token arrives, and refreshed every
 * five minutes. If the issuer is unreachable, the cached keys are used for up to one
 * day.</li>
 * </ul>
 * <p>
 * A certificate-bound token (RFC 8705) is accepted only on a connection that uses that
 * certificate. Calls fail from 60 seconds after their token has expired, which is Spring
 * Security's clock skew, even on a connection that was opened earlier.
 * <p>
 * If the application has a decoder, validator or converter bean, each call is verified,
 * and has its own principal. Up to 64 calls with known tokens are verified at a time, and
 * those of one connection with the same token start in their order. Without such a bean,
 * a verified token is cached for one minute, and each call gets a shallow copy of the
 * {@code Authentication}.
 * <p>
 * An {@code AuthenticationException}, {@code AccessDeniedException} or
 * {@code BadJwtException} from the decoder, a validator or the converter rejects the
 * token with {@code UNAUTHENTICATED} and removes it from the cache, as does an empty
 * result. An {@code AuthenticationServiceException} or any other exception is logged, and
 * fails the call with {@code UNAVAILABLE}. A cached token outlasts its minute only while
 * the issuer's keys cannot be fetched.
 * <p>
 * The issuer's keys are refreshed in the background by the first verification after the
 * five minutes, which still uses the old keys. While calls arrive, a removed signing key
 * therefore works for up to seven minutes: five until the refresh is due, one until a
 * cached token is verified again, and one for which that result is cached. After an idle
 * period of less than one day, the first token is also verified with the old keys. A
 * token with an unknown key causes an immediate refresh, at most every ten seconds. These
 * times do not apply to the keys of a decoder bean.
 * <p>
 * A token with an unknown key waits up to two seconds for the refresh, and fails with
 * {@code UNAVAILABLE} until a refresh succeeds. Until the next refresh is allowed, a key
 * that is still unknown then gives {@code UNAUTHENTICATED}. The log and
 * {@code rpcnet why} name the address of the keys, but the caller does not receive it.
 * After any decoder has failed to fetch a key, it gets no tokens with that key for a time
 * that grows to ten seconds.
 * <h2>Opaque tokens</h2>
 * <p>
 * An introspector bean applies unless its {@code defaultCandidate} is false. A web
 * application uses the introspector of its web stack, or else the other type. Any other
 * application prefers its own bean to that of Spring Boot, and then the blocking type.
 * The converter bean must be blocking or reactive like the introspector. Changes to these
 * properties need a restart.
 * <ul>
 * <li>A token is cached for {@code cache-time} from the start of its introspection, or
 * until its {@code exp} attribute if that is earlier. An outage never extends this time.
 * The {@code cnf} attribute binds a token as the claim of a JWT does.</li>
 * <li>A converter bean runs for each call, with the introspector's cached principal. If
 * that has fields that are not final, each call gets a shallow copy.</li>
 * <li>A {@code BadOpaqueTokenException} rejects the token, as do the exceptions that
 * reject a JWT. So does a {@code token_type} attribute other than {@code Bearer},
 * {@code DPoP}, or {@code access_token} and its URN. Rejections are cached for ten
 * seconds, and other failures for a time that grows from one to ten seconds, for up to
 * 10,000 tokens.</li>
 * <li>Unknown tokens of RPC calls, unknown tokens of the HTTP gateway, and known tokens
 * each have 16 concurrent introspections and a queue of 1,000. A token stays known until
 * it is rejected or expires, or without {@code exp} for four minutes after its cache
 * time. {@code max-failures-per-second} applies only to unknown tokens.</li>
 * <li>If ten different tokens of one of these three groups fail in a row, the node backs
 * off: until the issuer responds, it introspects one token of the group every one to five
 * seconds, and fails the others with {@code UNAVAILABLE}. Two tokens suffice if a
 * blocking introspector receives the status 429.</li>
 * <li>A voucher has the name and the authorities of the caller, but not the principal of
 * the application.</li>
 * </ul>
 * <p>
 * The introspector and the converter run without a caller or an HTTP request. Checks that
 * need the request, such as a check of the client's IP address, belong in the filter
 * chain.
 * <h2>Audit events</h2>
 * <ul>
 * <li>{@code RPC_CALL_REFUSED} contains the route, the reason, and the caller's address
 * and certificate name.</li>
 * <li>{@code RPC_PEER_REFUSED} is recorded once an hour per certificate and host.</li>
 * <li>{@code RPC_DRAIN}, {@code RPC_RESUME}, {@code RPC_RELOAD} and {@code RPC_SNAPSHOT}
 * contain the requester's address. Repeated requests to drain are not recorded.</li>
 * <li>{@code RPC_TAGS} and {@code RPC_WEIGHT} contain the old and new values.</li>
 * </ul>
 * <p>
 * At shutdown, the application waits up to five seconds for pending events to be stored.
 */
@NullMarked
package io.rpcnet.security;

import org.jspecify.annotations.NullMarked;
