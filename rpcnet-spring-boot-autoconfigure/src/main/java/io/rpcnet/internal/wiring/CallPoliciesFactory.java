package io.rpcnet.internal.wiring;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * Assembles the {@link CallPolicies}, without creating any bean.
 */
public final class CallPoliciesFactory {

	private CallPoliciesFactory() {
	}

	/**
	 * Create the policies of a context.
	 * @param clients the typed clients, or null if the application has excluded them
	 */
	public static CallPolicies create(ConfigurableApplicationContext application,
			CallPolicies.@Nullable Clients clients) {
		ListableBeanFactory beans = application.getBeanFactory();
		CallPolicies.Server server = new CallPolicies.Server(beans.getBeanProvider(RouteTable.class),
				beans.getBeanProvider(RequestLimits.class), beans.getBeanProvider(RouteForwarder.class),
				OwnBeans.contain(RouteTable.class, beans));
		return new CallPolicies(application.getEnvironment(), Instant.ofEpochMilli(application.getStartupDate()),
				clients, server, beans.getBeanProvider(SecurityRefresh.class), beans.getBeanProvider(AuditTrail.class));
	}

}
