package io.rpcnet.internal.operations.view;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.Caller;

/**
 * The permissions to inspect and to change nodes. By default, only development
 * certificates have them.
 * <p>
 * They are separate from the application's access rules. Otherwise, all calls would need
 * a token, and the application would fail to start if no caller had the permissions. They
 * also apply while {@code rpcnet.security.enforce} is false.
 */
public enum OperatorRule {

	/** To read the state of nodes. */
	READ("rpcnet:read"),

	/** To read exception messages and stack frames. */
	MESSAGES("rpcnet:messages"),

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

	public String permission() {
		return this.rule.all().get(0);
	}

	public boolean allows(Caller caller) {
		return caller.has(permission());
	}

	/**
	 * Require that a caller has the permission.
	 * @param call the call
	 * @param route the called route
	 * @return the caller
	 * @throws RpcException if it does not have the permission
	 */
	public Caller require(RpcContext call, String route) {
		if (!(CallIdentity.of(call) instanceof Caller caller)) {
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
