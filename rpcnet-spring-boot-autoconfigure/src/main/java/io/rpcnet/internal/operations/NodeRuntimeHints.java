package io.rpcnet.internal.operations;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

import io.rpcnet.internal.codec.ContractHints;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.operations.view.CallsView;
import io.rpcnet.internal.operations.view.ClusterSnapshot;
import io.rpcnet.internal.operations.view.NodeSummary;
import io.rpcnet.internal.operations.view.NodeViews;
import io.rpcnet.internal.policy.PoliciesView;
import io.rpcnet.security.SecurityProperties;

/**
 * Registers the native-image hints of {@link NodeService}, which is no bean, and of the
 * views.
 */
public final class NodeRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		ContractHints.register(Contract.of(NodeOperations.class), hints.reflection());
		new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), NodeViews.Overview.class,
				NodeViews.Services.class, NodeViews.Cluster.class, NodeViews.Workers.class,
				NodeViews.Certificates.class, ClusterSnapshot.class, CallsView.class, NodeSummary.class,
				PoliciesView.class, SecurityProperties.class, NodeControl.DrainChange.class, NodeControl.Reload.class,
				NodeControl.Written.class);
	}

}
