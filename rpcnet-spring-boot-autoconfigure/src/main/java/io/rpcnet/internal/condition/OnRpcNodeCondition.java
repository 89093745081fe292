package io.rpcnet.internal.condition;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.transport.RpcServer;

/**
 * The condition of {@link ConditionalOnRpcNode}.
 */
final class OnRpcNodeCondition extends BeanDefinitionsCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ListableBeanFactory beans = context.getBeanFactory();
		boolean match = has(RpcServer.class, beans) || has(ClusterMembership.class, beans);
		return new ConditionOutcome(match, match ? "there is an RPC listener or cluster membership"
				: "there is neither an RPC listener nor cluster membership");
	}

	static boolean has(Class<?> type, @Nullable ListableBeanFactory beans) {
		return beans != null
				&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
	}

}
