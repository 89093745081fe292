package io.rpcnet.internal.log;

import java.util.Locale;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/**
 * The traps in an application's code or configuration that RpcNet reports at startup.
 * Applications refer to their {@link #id() ids}, so never rename a constant. Conditions
 * that come and go at runtime, such as an expired certificate, are ordinary log messages.
 * <p>
 * A finding that means a wrong result, lost data or a leak is an error: see
 * {@link #failFor}. Any other finding is a warning: see {@link #reportFor}.
 * <p>
 * The guide's table of warnings is generated from the Javadoc of the constants. Each has
 * two paragraphs: when the warning appears, and "Fix:" with what to do.
 */
public enum StartupWarning {

	/**
	 * Error: a client has no trust store, and does not verify the host names of all its
	 * servers. It would accept any certificate from a public certificate authority (CA).
	 * <p>
	 * Fix: Add a trust store to the SSL bundle, or set
	 * {@code rpcnet.client.ssl.peer-identities}.
	 */
	ANY_SERVER_TRUSTED,

	/**
	 * A Kotlin suspend function returns a {@code ByteBuf}, which leaks if the call is
	 * cancelled or times out.
	 * <p>
	 * Fix: Return a {@code ByteArray} or a {@code ByteBuffer}.
	 */
	BUFFER_LEAK,

	/**
	 * Error: an exported method has neither an access rule nor method security, and RPC
	 * calls bypass the application's security filter chain.
	 * <p>
	 * Fix: Repeat the checks of the filter chain with {@code @RequiresPermission}, or set
	 * {@code rpcnet.security.default-rule}.
	 */
	BYPASSED_FILTER_CHAIN,

	/**
	 * A parameter has {@code @RequestHeader} or {@code @CookieValue}. Over RPC, it is an
	 * ordinary argument, so any caller chooses its value. An error in a controller.
	 * <p>
	 * Fix: If the value identifies or authorizes the caller, use a {@code Principal}
	 * parameter or {@code @RequiresPermission} instead. Otherwise, ignore the finding.
	 */
	CALLER_CHOSEN_PARAMETER,

	/**
	 * A service relies on something that does not apply to RPC calls, such as an
	 * {@code @ExceptionHandler}, a servlet filter, a gRPC interceptor or a Dubbo filter.
	 * An error if a call can select other data, another handler or another caller without
	 * a visible failure.
	 * <p>
	 * Fix: Add the replacement that the message names, such as an
	 * {@code RpcExceptionMapper} or an {@code RpcServerInterceptor}, and then ignore the
	 * finding.
	 */
	CONTROLLER_FEATURE,

	/**
	 * A director is not ready until it has a worker, but workers cannot attach through a
	 * load balancer that waits for the director's readiness.
	 * <p>
	 * Fix: Set {@code rpcnet.cluster.readiness.min-workers} to 0 if all workers attach in
	 * this way, or to 1 otherwise.
	 */
	DIRECTOR_READINESS,

	/**
	 * The maximum frame size is too small for the 128 KB fragments that typed clients
	 * send, so a large payload disconnects its client.
	 * <p>
	 * Fix: Raise {@code rpcnet.server.max-frame-size}.
	 */
	FRAME_SIZE,

	/**
	 * Another bean is injected instead of the typed client of a contract.
	 * <p>
	 * Fix: For a Feign or HTTP service client, set the {@code protocol} of the contract
	 * to {@code rpc} or {@code http}. Replace a fallback with an {@code RpcFallback}
	 * bean. Remove any other bean, or inject the client with {@code @RpcClient}.
	 */
	HIDDEN_CLIENT,

	/**
	 * Error: the application's JSON configuration hides or masks a value over HTTP, but
	 * does not apply to RPC payloads.
	 * <p>
	 * Fix: Set {@code rpcnet.serialization.apply-modules-and-views} to {@code true} or
	 * {@code false}, or declare an {@code RpcMapperCustomizer}.
	 */
	HIDDEN_FIELD,

	/**
	 * A service, or one of its methods, is not exported. For example, its {@code @Bean}
	 * method returns a type without {@code @RpcService}, or the bean is in another
	 * application context. An error if it overrides a default method of the contract.
	 * <p>
	 * Fix: Depending on the message, annotate the {@code @Bean} method, move the bean,
	 * make the method abstract, or set {@code rpcnet.server.enabled} to {@code true}.
	 */
	HIDDEN_SERVICE,

	/**
	 * Calls over HTTP will be rejected, because the node cannot authenticate callers, or
	 * because the default access rule excludes anonymous callers.
	 * <p>
	 * Fix: Configure the issuer of the tokens. For public methods, list the contract in
	 * {@code rpcnet.http.anonymous}, and set {@code rpcnet.security.default-rule} to
	 * {@code permit}, which opens all methods without a rule.
	 */
	HTTP_AUTHENTICATION,

	/**
	 * An option or extension of an HTTP client does not apply to its RPC calls. An error
	 * if a call can select other data, another handler or another caller without a
	 * visible failure, as with interceptors, default headers, API versions and unknown
	 * extensions.
	 * <p>
	 * Fix: Add the replacement that the message names, and then ignore the finding.
	 */
	HTTP_CLIENT_OPTION,

	/**
	 * A method cannot be offered over HTTP, because its protobuf messages have no JSON
	 * form or its parameter names are unknown.
	 * <p>
	 * Fix: Add {@code protobuf-java-util} to the service, and compile the contract with
	 * {@code -parameters}.
	 */
	HTTP_OMITTED_METHOD,

	/**
	 * Blocking handlers of calls over HTTP run on the application's
	 * {@code rpcHandlerScheduler}, so they see neither the request scope nor all
	 * thread-locals of filters.
	 * <p>
	 * Fix: Remove that bean, or register a {@code ThreadLocalAccessor} for each
	 * thread-local that handlers need and ignore the warning.
	 */
	HTTP_SCHEDULER,

	/**
	 * Calls over HTTP time out earlier than their method declares, because the timeout of
	 * {@code @RpcMethod} applies only to typed clients.
	 * <p>
	 * Fix: Raise {@code rpcnet.client.timeout}, or let callers send the
	 * {@code Rpcnet-Timeout} header.
	 */
	HTTP_TIMEOUT,

	/**
	 * A Bean Validation constraint is not applied to RPC calls, because the application
	 * has no validator, the constraint is invalid or in an unsupported place, or only the
	 * service class declares it. An error if there is a validator.
	 * <p>
	 * Fix: Depending on the message, add {@code spring-boot-starter-validation}, move the
	 * constraint to the contract, correct it, or register a {@code ValueExtractor} for
	 * its container.
	 */
	IGNORED_CONSTRAINT,

	/**
	 * A service has no {@code @RpcContract}, so it may export methods by accident. A
	 * warning if it implements no interface, and an error if it implements several.
	 * <p>
	 * Fix: Annotate the interfaces that you want to export.
	 */
	IMPLICIT_CONTRACT,

	/**
	 * {@code @RpcContract} is on a type that is not exported (an error),
	 * {@code @ImportRpcClients} finds no contract, {@code @RpcClient} is on a static
	 * member, or {@code @Retryable} is on a client's future method or suspend function.
	 * <p>
	 * Fix: Annotate the exported type, list the contracts or their packages in
	 * {@code @ImportRpcClients}, remove {@code static}, or use RpcNet's own retries.
	 */
	INEFFECTIVE_ANNOTATION,

	/**
	 * A property or a bean does not have its intended effect, usually because it needs
	 * another property, dependency or bean.
	 * <p>
	 * Fix: Add or change what the message names, or remove the property.
	 */
	INEFFECTIVE_PROPERTY,

	/**
	 * A method returns JPA entities, and its calls fail unless the handler has loaded
	 * their lazy associations.
	 * <p>
	 * Fix: Return records, or set {@code rpcnet.server.handlers.open-entity-manager} to
	 * {@code true}. For a stream or an asynchronous result, load the associations in the
	 * handler.
	 */
	LAZY_ENTITY,

	/**
	 * A value will arrive incomplete or changed. An error if a constructor parameter, a
	 * setter or an accessor exposes the lost field.
	 * <p>
	 * Fix: Change the type as the message describes, for example by adding a getter or by
	 * making it a record.
	 */
	LOST_PROPERTY,

	/**
	 * Error: HTTP clients of different services have the same contract, so they call the
	 * same nodes over RPC.
	 * <p>
	 * Fix: Give each service a separate contract.
	 */
	MERGED_CLIENTS,

	/**
	 * Error: a method has an access rule in only one of the contracts that declare it,
	 * its annotation of Spring Security is not enforced, or a controller exports it with
	 * neither a request mapping nor its own rule.
	 * <p>
	 * Fix: Add {@code @RequiresPermission} to the method, or add
	 * {@code @EnableMethodSecurity}.
	 */
	MISSING_ACCESS_RULE,

	/**
	 * An HTTP client is switched to RPC, but has no way to find a node.
	 * <p>
	 * Fix: Set {@code rpcnet.cluster.seeds} or the {@code addresses} of the contract. To
	 * use your registry, set {@code rpcnet.client.discovery} to {@code spring-cloud}.
	 */
	MISSING_DISCOVERY,

	/**
	 * Calls to fixed addresses carry no token, because the application's common token is
	 * not sent to them.
	 * <p>
	 * Fix: Set a token source under the {@code token} of the contract. If the servers
	 * need no token, set {@code relay} to {@code false} there.
	 */
	MISSING_TOKEN,

	/**
	 * The node runs on Kubernetes without a web server, so HTTP probes fail and
	 * Prometheus cannot scrape it.
	 * <p>
	 * Fix: Add {@code spring-boot-starter-webmvc} or {@code spring-boot-starter-webflux},
	 * and do not disable the web server.
	 */
	MISSING_WEB_SERVER,

	/**
	 * {@code @Retryable} in a contract applies to the service as well as to its clients,
	 * so the handler is retried within each retry of a caller.
	 * <p>
	 * Fix: Move {@code @Retryable} to the method that makes the call, or to the service
	 * class.
	 */
	MULTIPLIED_RETRIES,

	/**
	 * TLS is disabled for calls or for gossip, so anyone on the network can read and
	 * forge them.
	 * <p>
	 * Fix: Set {@code rpcnet.server.ssl.bundle}, and do not set
	 * {@code rpcnet.server.ssl.enabled} or {@code rpcnet.cluster.ssl.enabled} to
	 * {@code false}. In tests, ignore the warning.
	 */
	PLAINTEXT,

	/**
	 * {@code @EnableReactiveMethodSecurity} cannot check a blocking method, so Spring
	 * Security rejects all calls to it.
	 * <p>
	 * Fix: Use {@code @EnableMethodSecurity}, or return a {@code Mono} or {@code Flux}.
	 */
	REACTIVE_METHOD_SECURITY,

	/**
	 * A reactive handler or WebFlux controller may call a blocking or future method on a
	 * thread without its user and {@code RpcCallLocal} values, so that the call is
	 * anonymous.
	 * <p>
	 * Fix: Set {@code spring.reactor.context-propagation} to {@code auto}, and add the
	 * dependency {@code spring-boot-reactor}.
	 */
	RELAY_FROM_THREAD,

	/**
	 * Access rules are not enforced, because {@code rpcnet.security.enforce} is
	 * {@code false}.
	 * <p>
	 * Fix: Remove the property once all callers have their permissions.
	 */
	RULES_NOT_ENFORCED,

	/**
	 * Error: the default cache key of a handler contains its {@code RpcContext} or
	 * {@code Principal}, so users can share an entry, or the cache keeps growing.
	 * <p>
	 * Fix: Set a {@code key}, with the user's name if results depend on the user.
	 */
	SHARED_CACHE,

	/**
	 * {@code rpcnet.security.identities} grants permissions to a name in this node's own
	 * certificate, so every node with such a certificate has them.
	 * <p>
	 * Fix: Use a name that only the caller's certificate contains.
	 */
	SHARED_IDENTITY,

	/**
	 * Draining may take longer than Spring waits at shutdown, so calls may be lost.
	 * <p>
	 * Fix: Raise {@code spring.lifecycle.timeout-per-shutdown-phase}, or lower
	 * {@code rpcnet.lifecycle.drain-timeout} and
	 * {@code rpcnet.lifecycle.stream-drain-timeout}.
	 */
	SHUTDOWN_TIMEOUT,

	/**
	 * Error: a parameter of an exported controller, or of a contract under {@code /rpc},
	 * has a constructor that does more than set fields, and that runs only for
	 * controllers.
	 * <p>
	 * Fix: Annotate the constructor that must run with {@code @JsonCreator}.
	 */
	SKIPPED_CONSTRUCTOR,

	/**
	 * A contract declares an exception that is not a business error, so callers never
	 * receive it.
	 * <p>
	 * Fix: Annotate the exception with {@code @RpcError}, list it in
	 * {@code rpcnet.errors.classes} on both sides, or remove it from the contract.
	 */
	UNANNOTATED_EXCEPTION,

	/**
	 * A duration has no unit, so it is interpreted as milliseconds.
	 * <p>
	 * Fix: Add a unit, as in {@code 5s} or {@code 500ms}.
	 */
	UNITLESS_DURATION,

	/**
	 * A property does not exist, so it has no effect.
	 * <p>
	 * Fix: Correct its name. The message suggests the most similar property.
	 */
	UNKNOWN_PROPERTY,

	/**
	 * The node advertises a loopback or wildcard address, at which other nodes cannot
	 * reach it.
	 * <p>
	 * Fix: Set {@code rpcnet.server.advertised-address} or
	 * {@code rpcnet.cluster.advertised-address}, whichever the message names.
	 */
	UNREACHABLE_ADDRESS,

	/**
	 * Calls will fail, because the type of an argument or a result cannot be written,
	 * read or accessed.
	 * <p>
	 * Fix: Change the type as the message describes.
	 */
	UNUSABLE_TYPE,

	/**
	 * RPC calls may skip the token checks of a filter chain or of an attached worker, or
	 * use an introspector without a timeout. An error if they skip the application's own
	 * checks.
	 * <p>
	 * Fix: Declare the decoder, introspector or converter as a bean, or move it to the
	 * directors. Give an introspector timeouts.
	 */
	UNVERIFIED_TOKENS,

	/**
	 * Error: a property of an argument is write-only, so the client does not send it.
	 * <p>
	 * Fix: Use a separate type for the argument, in which the property is not hidden.
	 */
	WRITE_ONLY_PROPERTY;

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/**
	 * Report this warning about the {@link StartupWarnings#current() current}
	 * application.
	 */
	public void report(Logger logger, String format, @Nullable Object... arguments) {
		reportFor("", logger, format, arguments);
	}

	/**
	 * Report this warning about a part of the current application.
	 * @param subject the name of a class, a contract or a property
	 */
	public void reportFor(Object subject, Logger logger, String format, @Nullable Object... arguments) {
		StartupWarnings.current()
			.report(this, subject.toString(), logger, MessageFormatter.basicArrayFormat(format, arguments));
	}

	/**
	 * Prevent the startup of the current application, unless it ignores this finding.
	 */
	public void fail(String format, @Nullable Object... arguments) {
		failFor("", format, arguments);
	}

	/**
	 * Prevent the startup of the current application because of one of its parts, unless
	 * it ignores this finding. The failure is thrown at once if the application has
	 * already started.
	 * @param subject the name of a class, a contract or a property
	 * @param format the problem and its fix on one line. Further lines, such as YAML, are
	 * shown once below all findings that have them
	 */
	public void failFor(Object subject, String format, @Nullable Object... arguments) {
		StartupWarnings.current().fail(this, subject.toString(), MessageFormatter.basicArrayFormat(format, arguments));
	}

}
