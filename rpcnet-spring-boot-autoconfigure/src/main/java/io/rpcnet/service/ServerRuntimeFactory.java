package io.rpcnet.service;

import java.util.List;

import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.context.SecurityContexts;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.CallerContexts;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.security.SpringSecurityContexts;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.FailureMapper;
import io.rpcnet.internal.server.HandlerScope;
import io.rpcnet.internal.server.LabelSource;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.OptionalBeans;

/**
 * Assembles the {@link ServerRuntime}.
 *
 * @param routes the routes, whose creation has read the access rules
 * @param environment contains the security properties
 * @param rules the access rules, missing if the application has excluded them
 * @param gates identifies callers, missing without Spring Security
 * @param membership provides the label of a member
 * @param beans contains the beans of Spring Security and JPA, whose classes are optional
 */
record ServerRuntimeFactory(RouteTable routes, Environment environment, ObjectProvider<AccessRules> rules,
		ObjectProvider<CallGate> gates, ObjectProvider<ClusterMembership> membership,
		ConfigurableListableBeanFactory beans) {

	private static final Logger logger = LoggerFactory.getLogger(RpcServiceAutoConfiguration.class);

	private static final String IN_VIEW = "org.springframework.orm.jpa.support.OpenEntityManagerInView";

	ServerRuntime create(HandlerProperties handlers, NodeProperties node, List<RpcServerInterceptor> interceptors,
			FailureMapper failures, ObjectProvider<CallTracer> tracers, ObjectProvider<RejectedCallListener> rejections,
			ObjectProvider<RouteForwarder> forwarder) {
		return new ServerRuntime(this.routes, interceptors, failures, CallObservers.tracer(tracers), gate(),
				securityContexts(), rejections.orderedStream().toList(), forwarder.getIfAvailable(), label(node),
				new Callers(), new DroppedOneWayCalls(Side.SERVER, this.routes.monitor()), scope(handlers));
	}

	/**
	 * Return the gate, or null if callers are not identified. The application fails to
	 * start without a gate only if it has access rules or security properties.
	 */
	private @Nullable CallGate gate() {
		AccessRules access = this.rules.getIfAvailable();
		boolean set = access != null && access.areSet();
		CallGate gate = (set || BoundProperties.areSet("rpcnet.security", this.environment)
				|| BoundProperties.areSet("spring.security.oauth2.resourceserver.jwt", this.environment))
						? this.gates.getIfAvailable() : optionalGate();
		if (gate == null && set) {
			throw new FailureAnalyzedException("The application has access rules, but no way to authenticate callers.",
					"Add the dependency org.springframework.security:spring-security-oauth2-jose.");
		}
		return gate;
	}

	// An application may have several token decoders, each for some of its web pages, so
	// that no gate can be chosen. It still starts if no rule needs the caller's identity
	private @Nullable CallGate optionalGate() {
		try {
			return this.gates.getIfAvailable();
		}
		catch (BeansException ex) {
			StartupWarning.UNVERIFIED_TOKENS.report(logger,
					"The caller's identity is not available to handlers and method security, because no token "
							+ "can be verified: {}",
					Printable.text(ex.getMostSpecificCause().getMessage()));
			return null;
		}
	}

	private @Nullable CallerContexts securityContexts() {
		return SecurityContexts.areSupported() ? new SpringSecurityContexts(
				this.beans.getBeanProvider(SecurityContextHolderStrategy.class).getIfUnique()) : null;
	}

	// Membership is obtained on first use, because it depends on the listener, and only
	// once, because each HTTP request needs the label
	private LabelSource label(NodeProperties node) {
		Lazy<LabelSource> source = new Lazy<>(() -> {
			ClusterMembership membership = this.membership.getIfAvailable();
			return (membership != null) ? () -> membership.self().label() : node::label;
		});
		return () -> source.get().label();
	}

	private @Nullable HandlerScope scope(HandlerProperties handlers) {
		boolean openInView = OptionalBeans.exist(this.beans, IN_VIEW + "Interceptor", IN_VIEW + "Filter");
		return new HandlerScopeReader(openInView, this::entityManager).read(handlers, this.routes);
	}

	private @Nullable HandlerScope entityManager() {
		return OptionalBeans.exist(this.beans, "org.springframework.orm.jpa.EntityManagerFactoryInfo")
				? OpenEntityManager.of(this.beans.getBeanProvider(EntityManagerFactory.class)) : null;
	}

}
