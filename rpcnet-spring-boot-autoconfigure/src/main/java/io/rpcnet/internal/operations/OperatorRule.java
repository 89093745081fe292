package io.rpcnet.internal.operations;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.Caller;

/**
 * Who may look at nodes, and who may change them. Nobody by default, except with
 * development certificates.
 * <p>
 * These are no rules of the application: with them, callers without a token would be
 * rejected everywhere, and the application would not start if nobody has the permissions.
 * They also hold while {@code rpcnet.security.enforce} is off.
 */
public enum OperatorRule {

	/** To see how nodes are. */
	READ("rpcnet:read"),

	/** To drain and change nodes. */
	CONTROL("rpcnet:control");

	private final AccessRule rule;

	OperatorRule(String permission) {
		this.rule = AccessRule.ofPermission(permission);
	}

	/**
	 * Return the rule, for the gate that identifies callers.
	 * @return the rule
	 */
	public AccessRule rule() {
		return this.rule;
	}

	/**
	 * Require that a caller has the permission.
	 * @param call the call
	 * @param route the called route
	 * @return the caller
	 * @throws RpcException if it does not have the permission
	 */
	Caller require(RpcContext call, String route) {
		@Nullable CallIdentity identity = CallIdentity.of(call);
		if (!(identity instanceof Caller caller)) {
			throw new RpcException(RpcStatus.PERMISSION_DENIED, "This node cannot identify callers. Add "
					+ "org.springframework.security:spring-security-oauth2-jose to its " + "dependencies.");
		}
		RpcException rejection = this.rule.rejection(caller, route);
		if (rejection != null) {
			throw rejection;
		}
		return caller;
	}

}
