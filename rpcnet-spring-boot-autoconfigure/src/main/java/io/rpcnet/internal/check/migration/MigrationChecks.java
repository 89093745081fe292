package io.rpcnet.internal.check.migration;

import java.util.ArrayList;
import java.util.List;

import org.springframework.util.ClassUtils;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Selects the checks of what RPC calls lose compared with HTTP, gRPC and Dubbo calls. An
 * application does not load those that it cannot need.
 */
public final class MigrationChecks implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		ClassLoader loader = application.beans().getBeanClassLoader();
		boolean dubbo = ClassUtils.isPresent(DubboFilters.FILTER, loader);
		List<StartupCheck> checks = new ArrayList<>();
		if (!application.contracts().isEmpty()) {
			checks.add(new ControllerFeatures());
			if (application.isWeb()) {
				checks.add(new ControllerReview());
			}
			if (ClassUtils.isPresent(OtherServerReview.GRPC_SERVICE, loader)) {
				checks.add(OtherServerReview.ofGrpc());
			}
			if (dubbo) {
				checks.add(OtherServerReview.ofDubbo());
			}
		}
		if (dubbo && BoundProperties.areSet("rpcnet", application.environment())) {
			checks.add(new DubboFilters());
		}

		return application.findings(checks);
	}

}
