package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about suspend functions that return a buffer. RpcNet never sees a result that
 * {@code withContext} or a similar function discards.
 */
final class LeakingResults implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		List<Finding> findings = new ArrayList<>();
		for (Contract contract : application.contracts()) {
			for (ContractMethod method : contract.methods()) {
				if (method.result().style() == ResultStyle.SUSPENDING && method.result().isReferenceCounted()) {
					findings.add(Finding.warning(StartupWarning.BUFFER_LEAK, contract.name(),
							("The suspend function '%s' returns a ByteBuf, which Kotlin does not release if the call is cancelled or times out. "
									+ "A pooled buffer then leaks. Return a ByteArray or a ByteBuffer")
								.formatted(method.route())));
				}
			}
		}
		return findings;
	}

}
