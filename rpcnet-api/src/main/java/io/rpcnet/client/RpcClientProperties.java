package io.rpcnet.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of typed clients, read from {@code rpcnet.client}.
 *
 * @param ssl TLS of connections to other nodes.
 * @param timeout Time limit of a call, or for the first item of a stream.
 * @param waitForWorker How long a call waits, within its timeout, when no suitable node
 * is connected. With the default, it waits longer while a member is connected to for the
 * first time.
 * @param keepaliveInterval How often a connection checks whether the other side is alive.
 * @param keepaliveMaxLifetime A connection is considered lost after this time without a
 * sign of life.
 * @param maxPayloadSize Largest payload that is accepted from a node, whole or in
 * fragments.
 * @param dataMimeType MIME type of the format in which payloads are sent.
 * @param contracts Settings of single contracts, by name. Case, dashes and dots of a name
 * do not matter.
 * @param token Token that identifies the caller to members of the cluster.
 * @param discovery Where nodes to call are found: among the members of this cluster, by
 * Spring Cloud's discovery clients, or only at fixed addresses.
 * @param retry When calls are sent again.
 * @param attemptTimeout How long a node may take for the answer to an idempotent call, or
 * for the first item of a stream, before the call is sent to another one. When unset, a
 * call waits for its node until 'rpcnet.client.timeout'.
 * @param loadBalancing How calls are spread over nodes.
 * @param directors Addresses of directors, or of a balancer before them, as host:port.
 * Calls to contracts without addresses of their own go there, and this application does
 * not join the cluster.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.client")
public record RpcClientProperties(@DefaultValue Ssl ssl, @DefaultValue("10s") Duration timeout,
		@DefaultValue("2s") Duration waitForWorker, @DefaultValue("5s") Duration keepaliveInterval,
		@DefaultValue("15s") Duration keepaliveMaxLifetime, @DefaultValue("64MB") DataSize maxPayloadSize,
		@DefaultValue("application/cbor") String dataMimeType, @DefaultValue Map<String, Contract> contracts,
		@Nullable Token token, @DefaultValue("gossip") Discovery discovery, @DefaultValue Retry retry,
		@Nullable Duration attemptTimeout, @DefaultValue LoadBalancing loadBalancing,
		@DefaultValue List<String> directors) {

	private static final int DEFAULT_PORT = 7945;

	/**
	 * Create the settings.
	 */
	@ConstructorBinding
	public RpcClientProperties {
	}

	/**
	 * Create the settings of calls without a token.
	 * @param ssl as above
	 * @param timeout as above
	 * @param waitForWorker as above
	 * @param keepaliveInterval as above
	 * @param keepaliveMaxLifetime as above
	 * @param maxPayloadSize as above
	 * @param dataMimeType as above
	 * @param contracts as above
	 */
	public RpcClientProperties(Ssl ssl, Duration timeout, Duration waitForWorker, Duration keepaliveInterval,
			Duration keepaliveMaxLifetime, DataSize maxPayloadSize, String dataMimeType,
			Map<String, Contract> contracts) {
		this(ssl, timeout, waitForWorker, keepaliveInterval, keepaliveMaxLifetime, maxPayloadSize, dataMimeType,
				contracts, null, Discovery.GOSSIP);
	}

	/**
	 * Create the settings of calls that are repeated and spread as by default.
	 * @param ssl as above
	 * @param timeout as above
	 * @param waitForWorker as above
	 * @param keepaliveInterval as above
	 * @param keepaliveMaxLifetime as above
	 * @param maxPayloadSize as above
	 * @param dataMimeType as above
	 * @param contracts as above
	 * @param token as above
	 * @param discovery as above
	 */
	public RpcClientProperties(Ssl ssl, Duration timeout, Duration waitForWorker, Duration keepaliveInterval,
			Duration keepaliveMaxLifetime, DataSize maxPayloadSize, String dataMimeType,
			Map<String, Contract> contracts, @Nullable Token token, Discovery discovery) {
		this(ssl, timeout, waitForWorker, keepaliveInterval, keepaliveMaxLifetime, maxPayloadSize, dataMimeType,
				contracts, token, discovery, Retry.DEFAULT, null, LoadBalancing.DEFAULT, List.of());
	}

	/**
	 * Where nodes to call are found.
	 */
	public enum Discovery {

		/** Among the members of this cluster. */
		GOSSIP,

		/** By Spring Cloud's discovery clients, with any registry. */
		SPRING_CLOUD,

		/** Only at the fixed addresses of each contract. */
		STATIC

	}

	/**
	 * How calls are spread over the nodes that can take them.
	 *
	 * @param strategy How a node is chosen: 'p2c' by weight, latency and calls in flight,
	 * 'least-connections' by calls in flight alone.
	 * @param slowStart How long it takes until a node that this one has not called before
	 * gets its full share of calls. Zero to give it the full share at once.
	 * @param preferZone Whether calls go to nodes of this node's own 'rpcnet.node.zone',
	 * as long as one of them is connected and not much slower than others.
	 */
	public record LoadBalancing(@DefaultValue("p2c") Strategy strategy, @DefaultValue("30s") Duration slowStart,
			boolean preferZone) {

		private static final LoadBalancing DEFAULT = new LoadBalancing(Strategy.P2C, Duration.ofSeconds(30), false);

		/**
		 * How a node is chosen.
		 */
		public enum Strategy {

			/**
			 * Of two nodes drawn in proportion to their weights, the one that probably
			 * answers sooner.
			 */
			P2C,

			/** Of two random nodes, the one with fewer calls in flight from here. */
			LEAST_CONNECTIONS

		}

	}

	/**
	 * TLS of connections to other nodes.
	 *
	 * @param enabled Whether connections use TLS. Defaults to
	 * 'rpcnet.server.ssl.enabled'.
	 * @param bundle Name of the SSL bundle with this node's certificate and the trusted
	 * authority. Defaults to the server's bundle.
	 * @param peerIdentities DNS names, such as *.shop.example.com, and SPIFFE IDs, such
	 * as spiffe://example.com/shop/*. A server's certificate must have one of them. By
	 * default any certificate of a trusted authority is accepted.
	 * @param verifyHostNames Whether the certificate of a director or of a server at a
	 * fixed address must be valid for the host in that address.
	 */
	public record Ssl(@Nullable Boolean enabled, @Nullable String bundle, @DefaultValue List<String> peerIdentities,
			boolean verifyHostNames) {

		/**
		 * Create the settings, copying the names.
		 */
		@ConstructorBinding
		public Ssl {
			peerIdentities = List.copyOf(peerIdentities);
		}

		/**
		 * Create settings that accept any certificate of a trusted authority.
		 * @param enabled as above
		 * @param bundle as above
		 */
		public Ssl(@Nullable Boolean enabled, @Nullable String bundle) {
			this(enabled, bundle, List.of(), false);
		}

	}

	/**
	 * When calls are sent again. A call that was not executed is always sent to another
	 * node, up to three times in all. The following applies to idempotent methods, whose
	 * calls may be repeated even if they were executed.
	 *
	 * @param maxAttempts How often an idempotent call is sent in all. With 1 it is
	 * repeated only if it was not executed.
	 * @param backoff Delay before a call is repeated that a node answered with a
	 * retryable error. Doubles with each attempt, up to 1s.
	 * @param budgetPercent Limit of such repetitions, as a percentage of the contract's
	 * calls in the last ten seconds. Ten repetitions are always allowed.
	 */
	public record Retry(@DefaultValue("3") int maxAttempts, @DefaultValue("20ms") Duration backoff,
			@DefaultValue("20") int budgetPercent) {

		private static final Retry DEFAULT = new Retry(3, Duration.ofMillis(20), 20);

	}

	/**
	 * When calls of one contract are sent again.
	 *
	 * @param maxAttempts How often an idempotent call is sent in all. Defaults to
	 * 'rpcnet.client.retry.max-attempts'.
	 * @param backoff Delay before a call is repeated that a node answered with a
	 * retryable error. Defaults to 'rpcnet.client.retry.backoff'.
	 * @param budgetPercent Limit of such repetitions, as a percentage of the contract's
	 * calls in the last ten seconds. Defaults to 'rpcnet.client.retry.budget-percent'.
	 */
	public record ContractRetry(@Nullable Integer maxAttempts, @Nullable Duration backoff,
			@Nullable Integer budgetPercent) {

	}

	/**
	 * When calls of one method are sent again.
	 *
	 * @param maxAttempts How often an idempotent call is sent in all. Defaults to that of
	 * the contract.
	 * @param backoff Delay before a call is repeated that a node answered with a
	 * retryable error. Defaults to that of the contract.
	 */
	public record MethodRetry(@Nullable Integer maxAttempts, @Nullable Duration backoff) {

	}

	/**
	 * Settings of one contract.
	 *
	 * @param timeout Time limit of a call, or for the first item of a stream. Overrides
	 * the limit in @RpcMethod.
	 * @param waitForWorker How long a call waits, within its timeout, when no suitable
	 * node is connected. Defaults to 'rpcnet.client.wait-for-worker'.
	 * @param dataMimeType MIME type of the format in which payloads are sent. Defaults to
	 * 'rpcnet.client.data-mime-type'.
	 * @param tags Name and value of each tag that a called node must have. A call may
	 * choose others.
	 * @param addresses Addresses, as host:port, of the servers of this contract. They
	 * need not be members of the cluster. When set, no other nodes are called.
	 * @param methods Settings of single methods, by name. Case and dashes of a name do
	 * not matter.
	 * @param token Token that identifies the caller in calls of this contract.
	 * @param serviceId Service that exports the contract, where Spring Cloud finds nodes.
	 * @param port RPC port of the service's instances that do not announce one as
	 * 'rpcnet.port' in their metadata.
	 * @param retry When calls are sent again.
	 * @param attemptTimeout How long a node may take for the answer to an idempotent call
	 * before the call is sent to another one. Defaults to
	 * 'rpcnet.client.attempt-timeout'.
	 */
	public record Contract(@Nullable Duration timeout, @Nullable Duration waitForWorker, @Nullable String dataMimeType,
			@DefaultValue Map<String, String> tags, @DefaultValue List<String> addresses,
			@DefaultValue Map<String, Method> methods, @Nullable Token token, @Nullable String serviceId,
			@DefaultValue("7945") int port, @Nullable ContractRetry retry, @Nullable Duration attemptTimeout) {

		/**
		 * Create the settings.
		 */
		@ConstructorBinding
		public Contract {
		}

		/**
		 * Create settings that leave retries as they are for all contracts.
		 * @param timeout as above
		 * @param waitForWorker as above
		 * @param dataMimeType as above
		 * @param tags as above
		 * @param addresses as above
		 * @param methods as above
		 * @param token as above
		 * @param serviceId as above
		 * @param port as above
		 */
		public Contract(@Nullable Duration timeout, @Nullable Duration waitForWorker, @Nullable String dataMimeType,
				Map<String, String> tags, List<String> addresses, Map<String, Method> methods, @Nullable Token token,
				@Nullable String serviceId, int port) {
			this(timeout, waitForWorker, dataMimeType, tags, addresses, methods, token, serviceId, port, null, null);
		}

		/**
		 * Create the settings of a contract whose calls have no token of their own.
		 * @param timeout as above
		 * @param waitForWorker as above
		 * @param dataMimeType as above
		 * @param tags as above
		 * @param addresses as above
		 * @param methods as above
		 */
		public Contract(@Nullable Duration timeout, @Nullable Duration waitForWorker, @Nullable String dataMimeType,
				Map<String, String> tags, List<String> addresses, Map<String, Method> methods) {
			this(timeout, waitForWorker, dataMimeType, tags, addresses, methods, null, null, DEFAULT_PORT);
		}

	}

	/**
	 * Source of the token that identifies the caller. Set only one of these.
	 *
	 * @param value The token itself. A file is safer.
	 * @param file File that contains the token. Read again when it changes.
	 * @param registration Name of an OAuth 2 client registration, whose client
	 * credentials get the tokens.
	 * @param provider Name of the bean of type RpcTokenProvider that provides the tokens.
	 * @param relay Whether calls carry the token of the call or HTTP request being
	 * handled. Without such a token they are anonymous.
	 */
	public record Token(@Nullable String value, @Nullable Path file, @Nullable String registration,
			@Nullable String provider, boolean relay) {

		@Override
		public String toString() {
			return "Token[file=%s, registration=%s, provider=%s, relay=%s]".formatted(this.file, this.registration,
					this.provider, this.relay);
		}

	}

	/**
	 * Settings of one method.
	 *
	 * @param timeout Time limit of a call, which for a stream covers all of it.
	 * @param tags Name and value of each tag that a called node must have. Overrides the
	 * contract's tags.
	 * @param retry When calls are sent again, if the method is idempotent.
	 * @param attemptTimeout How long a node may take for the answer before the call is
	 * sent to another one. Only for idempotent methods.
	 */
	public record Method(@Nullable Duration timeout, @DefaultValue Map<String, String> tags,
			@Nullable MethodRetry retry, @Nullable Duration attemptTimeout) {

		/**
		 * Create the settings.
		 */
		@ConstructorBinding
		public Method {
		}

		/**
		 * Create settings that leave retries as they are for the contract.
		 * @param timeout as above
		 * @param tags as above
		 */
		public Method(@Nullable Duration timeout, Map<String, String> tags) {
			this(timeout, tags, null, null);
		}

	}

}
