package io.rpcnet.service;

import java.util.List;

import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.transaction.TransactionManager;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.check.service.ServiceChecks;
import io.rpcnet.internal.context.CallerContexts;
import io.rpcnet.internal.context.SecurityContexts;
import io.rpcnet.internal.context.SpringSecurityContexts;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.observability.CallObservers;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.FailureMapper;
import io.rpcnet.internal.server.HandlerScope;
import io.rpcnet.internal.server.LabelSource;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.OptionalBeans;

/**
 * Assembles the {@link ServerRuntime}.
 *
 * @param routes the routes, whose creation has read the access rules
 * @param rules the access rules, missing if the application has excluded them
 * @param gates identifies callers, missing without Spring Security
 * @param membership provides the label of a member
 * @param beans contains the beans of Spring Security, transactions and JPA, whose classes
 * are optional
 */
record ServerRuntimeFactory(RouteTable routes, ObjectProvider<AccessRules> rules, ObjectProvider<CallGate> gates,
		ObjectProvider<ClusterMembership> membership, ConfigurableListableBeanFactory beans) {

	ServerRuntime create(HandlerProperties handlers, NodeProperties node, List<RpcServerInterceptor> interceptors,
			FailureMapper failures, ObjectProvider<CallTracer> tracers, ObjectProvider<RejectedCallListener> rejections,
			ObjectProvider<RouteForwarder> forwarder) {
		if (OptionalBeans.findName(this.beans, List.of("org.springframework.transaction.TransactionManager")) != null) {
			listenToCommits();
		}
		return new ServerRuntime(this.routes, interceptors, failures, CallObservers.tracer(tracers), gate(),
				securityContexts(), rejections.orderedStream().toList(), forwarder.getIfAvailable(), label(node),
				new Callers(), new DroppedOneWayCalls(Side.SERVER, this.routes.monitor()), scope(handlers));
	}

	// Creates no transaction manager, because it may be lazy
	private void listenToCommits() {
		CommitListener listener = new CommitListener();
		this.beans.addBeanPostProcessor(listener);
		BeanFactory next = this.beans;
		while (next instanceof ConfigurableListableBeanFactory factory) {
			for (String name : factory.getBeanNamesForType(TransactionManager.class, true, false)) {
				if (factory.containsSingleton(name) && !factory.isCurrentlyInCreation(name)) {
					listener.postProcessAfterInitialization(factory.getBean(name), name);
				}
			}
			next = factory.getParentBeanFactory();
		}
	}

	/** Return the gate, or null if callers are not identified and no rule needs that. */
	private @Nullable CallGate gate() {
		AccessRules access = this.rules.getIfAvailable();
		CallGate gate = this.gates.getIfAvailable();
		if (gate == null && access != null && access.areSet()) {
			throw new FailureAnalyzedException("The application has access rules, but no way to authenticate callers.",
					"Add the dependency org.springframework.security:spring-security-oauth2-jose. If any caller may "
							+ "call every method, set 'rpcnet.security.default-rule' to 'permit' instead.");
		}
		return gate;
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
		return new HandlerScopeReader(ServiceChecks.hasOpenInView(this.beans), this::entityManager).read(handlers,
				this.routes);
	}

	private @Nullable HandlerScope entityManager() {
		return OptionalBeans.exist(this.beans, "org.springframework.orm.jpa.EntityManagerFactoryInfo")
				? OpenEntityManager.of(this.beans.getBeanProvider(EntityManagerFactory.class)) : null;
	}

}
