package io.rpcnet.internal.security;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.ArrivalOrder;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.Voucher;
import io.rpcnet.security.DpopWithoutProof;
import io.rpcnet.security.SecurityProperties;
import io.rpcnet.transport.ClientAuth;
import io.rpcnet.transport.ServerProperties;

/**
 * Identifies callers by the token of the request, else by the token of the connection,
 * else by the certificate of the connection, if that
 * {@link CertificateCallers#besideTokens counts}. A trusted director may identify the
 * caller of a request that is otherwise anonymous.
 */
public final class TokenGate implements CallGate {

	/** Callers whose names come from a node that is not trusted to report them. */
	private static final Caller OF_UNKNOWN_DIRECTOR = UnverifiedCaller
		.because("The caller is treated as anonymous, because '%s' does not list the director that forwarded the call."
			.formatted(SecurityKeys.DIRECTORS));

	/** Callers whose voucher is a rejection, or comes from such a node. */
	private static final Caller OF_UNUSABLE_VOUCHER = new UnverifiedCaller(BearerToken.NOBODY, true, "");

	private static final String HEALTH_CHECKS = "rpcnet.Health.";

	private final @Nullable TokenCallers tokens;

	private final boolean hasIssuer;

	private final boolean attached;

	private final JwtProperties expected;

	private volatile Settings settings;

	private final List<RejectedCallListener> rejected;

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(TokenGate.class));

	/**
	 * Create a gate.
	 * @param tokens verifies tokens, or null when no token can be verified
	 * @param hasIssuer whether the application has configured the issuer of these tokens.
	 * That of development mode rejects no call to an open method, because the same node
	 * relays the tokens of other issuers in production
	 * @param attached whether this node is an attached worker. Other nodes ignore
	 * vouchers, with which a director could claim any permission
	 * @param expected the issuer and the audiences that a voucher must have
	 * @param rejected the listeners for rejected calls
	 */
	public TokenGate(@Nullable TokenCallers tokens, boolean hasIssuer, CertificateCallers certificates,
			SecurityProperties properties, boolean attached, JwtProperties expected,
			List<RejectedCallListener> rejected) {
		this.tokens = tokens;
		this.hasIssuer = hasIssuer;
		this.attached = attached;
		this.expected = expected;
		this.rejected = List.copyOf(rejected);
		use(certificates, properties);
	}

	/**
	 * Replace the properties, also for the calls of open connections.
	 */
	public void use(CertificateCallers certificates, SecurityProperties properties) {
		this.settings = new Settings(certificates, properties);
		if (this.tokens != null) {
			this.tokens.setRequiresProof(properties.dpopWithoutProof() == DpopWithoutProof.REJECT);
		}
	}

	/** Return the permissions of certificates that apply now. */
	public CertificateCallers certificates() {
		return this.settings.certificates();
	}

	@Override
	public DpopWithoutProof dpopWithoutProof() {
		return this.settings.properties().dpopWithoutProof();
	}

	/**
	 * Return whether callers can have other permissions than those of certificates: from
	 * tokens, or from the vouchers of a director.
	 * @return false if only certificates grant permissions
	 */
	public boolean acceptsAnyPermission() {
		return this.tokens != null || this.attached;
	}

	@Override
	public Connection open(RpcPeer peer, @Nullable BearerToken token) {
		return new TokenConnection(peer, token, null);
	}

	@Override
	public Connection openFor(Caller caller, RpcPeer peer) {
		return new TokenConnection(peer, null, caller);
	}

	@Override
	public boolean verifiesTokens() {
		return this.tokens != null;
	}

	@Override
	public boolean hasIssuer() {
		return this.hasIssuer;
	}

	@Override
	public boolean introspects(BearerToken token) {
		return this.tokens != null && this.tokens.introspects(token);
	}

	boolean readsDefaultClaims() {
		return this.tokens != null && this.tokens.readsDefaultClaims();
	}

	@Override
	public Mono<Caller> authenticate(BearerToken token) {
		if (this.tokens == null) {
			return Mono.error(withoutIssuer());
		}
		KnownCaller known = this.tokens.known(token, null);
		// A handler must not continue on one of the few threads that verify tokens
		Mono<KnownCaller> verified = (known != null) ? Mono.just(known)
				: this.tokens.verify(token, null, TokenVerifier.Purpose.HTTP).publishOn(RpcScheduler.CALLS.get());
		return verified.flatMap((found) -> (found.needsProof() && dpopWithoutProof() != DpopWithoutProof.ACCEPT)
				? Mono.error(DpopTokens.withoutProof()) : Mono.just(found.forCall()));
	}

	private static RpcException withoutIssuer() {
		return new RpcException(RpcStatus.UNAUTHENTICATED,
				"This node cannot verify tokens, because no issuer is configured.");
	}

	@Override
	public VoucherSource vouchers() {
		return (this.tokens != null) ? new TokenVouchers(this.tokens, this.hasIssuer) : VoucherSource.WITHOUT_ISSUER;
	}

	/**
	 * Check at startup that some caller can satisfy the rules, and that vouchers bypass
	 * no checks of the application.
	 * @param ssl the TLS properties of the listener
	 */
	public void check(AccessRules rules, ServerProperties.Ssl ssl) {
		if (!acceptsAnyPermission()) {
			rules.requireReachable(rules.now(), certificates().granted());
			if (!ssl.enabled() || ssl.clientAuth() == ClientAuth.NONE) {
				rules.requireNoImpliedRule();
			}
		}
		if (this.attached && this.tokens != null && this.tokens.isCustomized()) {
			StartupWarning.UNVERIFIED_TOKENS.failFor("attach-to",
					"Directors withhold tokens from this attached worker by default, so its decoder, introspector, "
							+ "converter, validators and claim mapping would not apply. Move them to the directors. "
							+ "Or set 'rpcnet.director.withhold-tokens' to false there, and acknowledge this problem");
		}
	}

	private final class TokenConnection implements Connection {

		private final RpcPeer peer;

		private final @Nullable BearerToken connectionToken;

		private final @Nullable Caller authenticated;

		private @Nullable Settings appliedSettings;

		private Certified certificate = Certified.NOBODY;

		private @Nullable Settings forwardedSettings;

		private @Nullable String forwardedNames;

		private Certified forwarded = Certified.NOBODY;

		private @Nullable Vouched lastVouched;

		private @Nullable ArrivalOrder order;

		private TokenConnection(RpcPeer peer, @Nullable BearerToken connectionToken, @Nullable Caller authenticated) {
			this.peer = peer;
			this.connectionToken = connectionToken;
			this.authenticated = authenticated;
		}

		/** Return the caller whose certificate a director has verified. */
		private Caller forwarded(String route, String names) {
			Caller own = certificate().ofBuiltIns();
			// Any node may ask for a caller with its own names: the connection proves
			// them
			if (Contract.isBuiltIn(route) && names.equals(own.certificateNames())) {
				return own;
			}
			Settings now = TokenGate.this.settings;
			if (ForwardedOperator.ROUTES.contains(route) && !isOfDirector() && own.has("rpcnet:read")) {
				return new ForwardedOperator(now.certificates().of(names), own);
			}
			if (now != this.forwardedSettings || !names.equals(this.forwardedNames)) {
				this.forwardedSettings = now;
				this.forwardedNames = names;
				this.forwarded = certified(now, isOfDirector() ? now.certificates().of(names) : OF_UNKNOWN_DIRECTOR);
			}
			return this.forwarded.of(route);
		}

		/** Check a call whose token a director has verified. */
		private Caller admitVouched(String route, AccessRule rule, String voucher) {
			Settings now = TokenGate.this.settings;
			Vouched known = this.lastVouched;
			if (known == null || known.settings() != now || !known.voucher().equals(voucher)) {
				known = isOfDirector() ? Vouched.read(now, voucher, TokenGate.this.expected)
						: new Vouched(now, voucher, OF_UNKNOWN_DIRECTOR, null);
				this.lastVouched = known;
			}
			Voucher.Rejection rejection = known.rejection();
			if (known.caller() == OF_UNKNOWN_DIRECTOR) {
				checkUntrustedVoucher(route, rule);
			}
			else if (rejection != null) {
				decide(route, rule, BearerToken.NOBODY,
						new RpcException(rejection.status(), Printable.text(rejection.reason())), rejection.ofIssuer());
			}
			else {
				return decide(route, rule, known.caller());
			}
			return OF_UNUSABLE_VOUCHER;
		}

		// With the token, a worker that has an issuer would have identified the caller
		private void checkUntrustedVoucher(String route, AccessRule rule) {
			if (!rule.isOpen() || (TokenGate.this.hasIssuer && !route.startsWith(HEALTH_CHECKS))) {
				CertificateCallers.warnOfUnlistedDirector(this.peer, TokenGate.this.warnings);
				reject(route, Caller.NOBODY, new RpcException(RpcStatus.UNAUTHENTICATED,
						("The director has withheld the caller's token, and '%s' does not list the director. Add a name "
								+ "from the director's certificate to that property on the attached worker.")
							.formatted(SecurityKeys.DIRECTORS)));
			}
		}

		@Override
		public boolean isOfDirector() {
			return this.peer.verifiedDirector()
					|| TokenGate.this.settings.certificates().isDirector(this.peer.certificate());
		}

		private Certified certificate() {
			Settings now = TokenGate.this.settings;
			if (now != this.appliedSettings) {
				this.appliedSettings = now;
				this.certificate = (this.peer.certificate() != null)
						? certified(now, now.certificates().of(this.peer.certificate())) : Certified.NOBODY;
			}
			return this.certificate;
		}

		private Certified certified(Settings now, Caller caller) {
			boolean hasUsers = TokenGate.this.hasIssuer || this.peer.hasIssuer();
			return new Certified(caller, hasUsers ? now.certificates().besideTokens(caller) : caller);
		}

		@Override
		public @Nullable Caller admit(CallMetadata request, AccessRule rule) {
			String route = request.route();
			if (this.authenticated != null) {
				return authorize(route, rule, this.authenticated);
			}
			BearerToken token = request.token();
			BearerToken sent = (token != null) ? token : this.connectionToken;
			if (sent == null) {
				return decide(route, rule, certificate().of(route));
			}
			if (sent == BearerToken.NOBODY) {
				if (request.voucher() != null && TokenGate.this.attached) {
					return admitVouched(route, rule, request.voucher());
				}
				return decide(route, rule,
						(request.caller() != null) ? forwarded(route, request.caller()) : Caller.NOBODY);
			}
			TokenCallers verifier = TokenGate.this.tokens;
			if (verifier == null) {
				return rule.isOpen() ? new UnverifiedCaller(sent) : decide(route, rule, sent, withoutIssuer(), false);
			}
			KnownCaller known = verifier.known(sent, this.peer.certificate());
			if (known != null) {
				return decide(route, rule, known.caller());
			}
			// The health of this node does not depend on the issuer
			return route.startsWith(HEALTH_CHECKS) ? new UnverifiedCaller(sent) : null;
		}

		@Override
		public Mono<Caller> verify(CallMetadata request, AccessRule rule) {
			String route = request.route();
			BearerToken token = request.token();
			BearerToken sent = (token != null) ? token : this.connectionToken;
			TokenCallers verifier = TokenGate.this.tokens;
			if (sent == null || verifier == null) {
				throw new IllegalStateException("There is nothing to verify");
			}
			// A caller's calls start in their order, however long the check of each takes
			return order().keep(sent, verifier.verify(sent, this.peer.certificate()), (known) -> !known.isShared())
				.<Supplier<Caller>>map((known) -> () -> authorize(route, rule, known.forCall()))
				.onErrorResume(RpcException.class,
						(failure) -> Mono.just(() -> decide(route, rule, sent, failure, TokenGate.this.hasIssuer)))
				.map(Supplier::get);
		}

		private ArrivalOrder order() {
			if (this.order == null) {
				Scheduler loop = Schedulers.fromExecutor(this.peer.loop());
				this.order = new ArrivalOrder(() -> loop);
			}
			return this.order;
		}

		/** Check a call whose caller other calls share. */
		private Caller decide(String route, AccessRule rule, Caller shared) {
			return SingleCallCaller.of(authorize(route, rule, shared));
		}

		private Caller authorize(String route, AccessRule rule, Caller caller) {
			RpcException rejection = rule.rejection(caller, route);
			if (rejection != null && caller == OF_UNKNOWN_DIRECTOR) {
				if (ForwardedOperator.ROUTES.contains(route)) {
					CertificateCallers.warnOfDeniedQuery(this.peer, TokenGate.this.warnings);
				}
				else {
					CertificateCallers.warnOfUnlistedDirector(this.peer, TokenGate.this.warnings);
				}
			}
			if (rejection != null) {
				reject(route, caller, rejection);
			}
			return caller;
		}

		/**
		 * Check a call whose token is not accepted.
		 * @param ofIssuer whether a configured issuer was asked. A node without one
		 * leaves the token to the nodes that it calls
		 */
		private Caller decide(String route, AccessRule rule, BearerToken sent, RpcException failure, boolean ofIssuer) {
			if (!rule.isOpen()) {
				reject(route, Caller.NOBODY, failure);
			}
			else if (ofIssuer && !route.startsWith(HEALTH_CHECKS)) {
				reject(route, Caller.NOBODY,
						!TokenFailures.rejectsToken(failure) ? failure
								: new RpcException(failure.status(), failure.getMessage()
										+ " The method is open to anonymous callers: send a valid token, or none."));
			}
			return new UnverifiedCaller(sent);
		}

		/**
		 * Report a rejected call to the listeners. Throw the rejection unless rules are
		 * not enforced.
		 */
		private void reject(String route, Caller caller, RpcException rejection) {
			boolean enforced = TokenGate.this.settings.properties().enforce();
			RejectedCall call = new RejectedCall(route, caller.principal(), this.peer.certificate(),
					this.peer.address(), rejection.status(), String.valueOf(rejection.getMessage()), enforced);
			TokenGate.this.rejected.forEach((listener) -> listener.rejected(call));
			if (enforced) {
				throw rejection;
			}
		}

	}

	/**
	 * The caller of requests with a certificate and no token.
	 *
	 * @param ofBuiltIns the caller of RpcNet's own methods
	 * @param ofApplication the caller of the application's methods, which may be
	 * anonymous
	 */
	private record Certified(Caller ofBuiltIns, Caller ofApplication) {

		static final Certified NOBODY = new Certified(Caller.NOBODY, Caller.NOBODY);

		Caller of(String route) {
			return Contract.isBuiltIn(route) ? this.ofBuiltIns : this.ofApplication;
		}

	}

	/**
	 * A voucher that was read.
	 *
	 * @param settings the properties that decided whether its director is trusted
	 * @param voucher the encoded voucher
	 * @param caller the caller
	 * @param rejection why the director rejected the token, or null
	 */
	private record Vouched(Settings settings, String voucher, Caller caller, Voucher.@Nullable Rejection rejection) {

		static Vouched read(Settings settings, String voucher, JwtProperties expected) {
			Voucher read = Voucher.decode(voucher);
			if (read.origin() != null && !expected.accepts(read.origin().issuer(), read.origin().audiences())) {
				read = Voucher.rejected(new Voucher.Rejection(RpcStatus.UNAUTHENTICATED,
						"The token is not accepted: it does not match 'issuer-uri' or 'audiences' under '%s' on the attached worker."
							.formatted(JwtProperties.PREFIX),
						true));
			}
			return new Vouched(settings, voucher, (read.rejection() != null) ? Caller.NOBODY : VerifiedCaller.of(read),
					read.rejection());
		}

	}

	/**
	 * The properties that a refresh may replace.
	 *
	 * @param certificates identifies callers by their certificates
	 * @param properties decide whether rules are enforced, and where DPoP-bound tokens
	 * need a proof
	 */
	private record Settings(CertificateCallers certificates, SecurityProperties properties) {
	}

}
